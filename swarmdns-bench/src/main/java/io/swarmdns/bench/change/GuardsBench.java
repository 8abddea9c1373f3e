package io.swarmdns.bench.change;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures changes with and without guards. Each case has its own node. The cases alternate, so
/// that disturbances affect them equally.
@Command(
    name = "guards",
    description =
        "Measures changes in protected and unprotected zones, beside 1,000 and 10,000 other zones.",
    footer = "%nExample:%n  scripts/bench guards --baseline /opt/swarmdns-0.2.0")
public final class GuardsBench extends ClusterBenchCommand {
  private static final String UNPROTECTED = "unprotected.test.";
  private static final String PROTECTED = "protected.test.";
  private static final int ZONES_PER_EDIT = 250;

  /// Every other zone refers to the protected one, like the customers of a hoster.
  private static final String CUSTOMER =
      "@ 60 SOA ns1.%1$s hostmaster 1 14400 3600 1209600 300\n@ 60 NS ns1.%1$s\nwww 60 CNAME ns1.%1$s\n"
          .formatted(PROTECTED);

  @Option(
      names = "--rounds",
      description =
          "measured rounds, after as many for the JIT compiler; default: ${DEFAULT-VALUE}")
  int rounds = 500;

  @Option(
      names = "--baseline",
      paramLabel = "DIRECTORY",
      description = "another installation, with which the unprotected zone is compared")
  @Nullable Path baseline;

  private final List<Case> cases = new ArrayList<>();

  private record Case(
      String name, BenchCluster cluster, List<String> zones, Map<String, Measurements> millis) {}

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    var homes = homes(bench.freshDirectory("guards"), 3);
    try {
      fill(start("1000", program(), homes.get(0), List.of(UNPROTECTED, PROTECTED)), 1_000);
      fill(start("10000", program(), homes.get(1), List.of(UNPROTECTED, PROTECTED)), 10_000);
      if (baseline != null) {
        // The second zone gives its JIT compiler as much work as the others have.
        fill(
            start(
                "baseline",
                NodeLauncher.installed(baseline),
                homes.get(2),
                List.of(UNPROTECTED, "second.test.")),
            1_000);
      }
      run(0);
      cases.forEach(each -> each.millis().clear());
      run(rounds);
      for (var each : cases) {
        each.millis()
            .forEach((change, times) ->
                System.out.printf(
                    "RESULT guards case=%s-%s p50_ms=%.2f%n", each.name(), change, times.median()));
      }
    } finally {
      for (var each : cases) {
        each.cluster().close();
      }
    }
    return 0;
  }

  private BenchCluster start(
      String name, NodeLauncher program, BenchNodeConfig home, List<String> zones)
      throws IOException, InterruptedException {
    var cluster = BenchCluster.create(program, List.of(home));
    cases.add(new Case(name, cluster, zones, new TreeMap<>()));
    for (var zone : zones) {
      cluster.edit(RecordEdits.create(zone));
    }
    if (zones.contains(PROTECTED)) {
      swarmctl(cluster.node(0), "zone", "set", PROTECTED, "--protect");
    }
    return cluster;
  }

  private static void fill(BenchCluster cluster, int count)
      throws IOException, InterruptedException {
    for (int first = 0; first < count; first += ZONES_PER_EDIT) {
      cluster.edit(
          RecordEdits.create(
              IntStream.range(first, first + ZONES_PER_EDIT)
                  .boxed()
                  .collect(Collectors.toMap(number -> "z" + number + ".example.", _ -> CUSTOMER))));
    }
  }

  /// Every round uses a new name. The guard mass-deletion counts an RRset as old if its first
  /// addition has left the zone's history.
  private void run(int first) throws IOException, InterruptedException {
    for (int round = first; round < first + rounds; round++) {
      for (var each : cases) {
        for (var zone : each.zones()) {
          var label = zone.substring(0, zone.indexOf('.'));
          time(
              each,
              label + "-add",
              RecordEdits.address(zone, "host" + round, round, Wait.COMMITTED));
          time(each, label + "-delete", RecordEdits.removeName(zone, "host" + round));
        }
      }
    }
  }

  private static void time(Case at, String change, EditRequest request)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    at.cluster().edit(request);
    at.millis()
        .computeIfAbsent(change, _ -> new Measurements())
        .add((System.nanoTime() - startNanos) / 1e6);
  }
}
