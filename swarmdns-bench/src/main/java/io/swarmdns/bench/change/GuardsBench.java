package io.swarmdns.bench.change;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
        "Measures changes in protected and unprotected zones, beside 1,000 and 10,000 other zones, and in a large zone. Then measures UPDATE, the PowerDNS API, changes with their warnings, and swarmctl apply.",
    footer = "%nExample:%n  scripts/bench guards --baseline /opt/swarmdns-0.3.0")
public final class GuardsBench extends ClusterBenchCommand {

  static final String ZONE = "hoster.test.";
  private static final int ZONES_PER_EDIT = 250;

  /// Every other zone refers to the changed one, like the customers of a hoster.
  private static final String CUSTOMER =
      "@ 60 SOA ns1.%1$s hostmaster 1 14400 3600 1209600 300\n@ 60 NS ns1.%1$s\nwww 60 CNAME ns1.%1$s\n"
          .formatted(ZONE);

  @Option(
      names = "--rounds",
      description = "measured rounds, after as many for the JIT compiler; default: 500")
  int rounds = -1;

  @Option(names = "--quick", description = "run 20 rounds, with a tenth of the zones and aliases")
  boolean quick;

  @Option(
      names = "--baseline",
      paramLabel = "DIRECTORY",
      description = "another installation, with which the unprotected zones are compared")
  @Nullable Path baseline;

  private record Case(String name, NodeLauncher program, int zones, int aliases) {}

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    if (rounds < 0) {
      rounds = quick ? 20 : 500;
    }
    var unprotected =
        new ArrayList<>(List.of(new Case("unprotected", program(), scaled(1_000), 0)));
    if (baseline != null) {
      unprotected.add(new Case("baseline", NodeLauncher.installed(baseline), scaled(1_000), 0));
    }
    compare(unprotected, "--no-protect");
    compare(
        List.of(
            new Case("protected-1000", program(), scaled(1_000), 0),
            new Case("protected-10000", program(), scaled(10_000), 0),
            new Case("protected-large", program(), scaled(1_000), scaled(100_000))),
        "--protect");
    measureChecks();
    return 0;
  }

  private int scaled(int count) {
    return quick ? count / 10 : count;
  }

  private void measureChecks() throws IOException, InterruptedException, StatusException {
    var installs = new ArrayList<>(List.of(bench.home().install()));
    if (baseline != null) {
      installs.add(baseline);
    }
    // A change that breaks many records takes much longer.
    int fewRounds = Math.max(1, rounds / 10);
    try (var costs = new CheckCosts(bench.freshDirectory("guards"))) {
      costs.start(this, installs);
      costs.measureInteractive("interactive", rounds);
      costs.addCustomers(scaled(10_000));
      costs.measurePrograms(4 * rounds);
      costs.measureInteractive("interactive-zones", rounds);
    }
    try (var costs = new CheckCosts(bench.freshDirectory("guards"))) {
      costs.start(this, installs);
      costs.addAliases(scaled(100_000));
      costs.measureInteractive("interactive-aliases", fewRounds);
    }
    try (var costs = new CheckCosts(bench.freshDirectory("guards"))) {
      costs.start(this, installs);
      costs.measureApply(scaled(5_000));
    }
  }

  private void compare(List<Case> cases, String protection)
      throws IOException, InterruptedException {
    var directory = bench.freshDirectory("guards");
    var homes = homes(directory, cases.size());
    var clusters = new LinkedHashMap<String, BenchCluster>();
    try {
      for (var each : cases) {
        var cluster = BenchCluster.create(each.program(), List.of(homes.get(clusters.size())));
        clusters.put(each.name(), cluster);
        cluster.edit(RecordEdits.create(ZONE));
        if (each.aliases() > 0) {
          var file = Files.write(directory.resolve("large.zone"), largeZone(each.aliases()));
          swarmctl(cluster.node(0), "zone", "import", ZONE, file.toString());
        }
        swarmctl(cluster.node(0), "zone", "set", ZONE, protection);
        fill(cluster, each.zones(), CUSTOMER);
      }
      run(clusters, 0);
      run(clusters, rounds)
          .forEach((name, millis) ->
              System.out.printf("RESULT guards case=%s p50_ms=%.2f%n", name, millis.median()));
    } finally {
      for (var cluster : clusters.values()) {
        cluster.close();
      }
    }
  }

  private static List<String> largeZone(int aliases) {
    var lines = new ArrayList<>(CUSTOMER.lines().toList());
    lines.add("ns1 60 A 192.0.2.1");
    for (int i = 0; i < aliases; i++) {
      lines.add("alias%d 60 CNAME app%<d.example.net.".formatted(i));
    }
    return lines;
  }

  /// Creates zones with the same text.
  static void fill(BenchCluster cluster, int count, String text)
      throws IOException, InterruptedException {
    for (int first = 0; first < count; first += ZONES_PER_EDIT) {
      cluster.edit(
          RecordEdits.create(
              IntStream.range(first, Math.min(count, first + ZONES_PER_EDIT))
                  .boxed()
                  .collect(Collectors.toMap(number -> "z" + number + ".example.", _ -> text))));
    }
  }

  /// Every round uses a new name. The guard mass-deletion counts an RRset as old if its first
  /// addition has left the zone's history.
  private Map<String, Measurements> run(Map<String, BenchCluster> clusters, int first)
      throws IOException, InterruptedException {
    var millis = new TreeMap<String, Measurements>();
    for (int round = first; round < first + rounds; round++) {
      for (var each : clusters.entrySet()) {
        millis
            .computeIfAbsent(each.getKey() + "-add", _ -> new Measurements())
            .add(
                time(
                    each.getValue(),
                    RecordEdits.address(ZONE, "host" + round, round, Wait.COMMITTED)));
        millis
            .computeIfAbsent(each.getKey() + "-delete", _ -> new Measurements())
            .add(time(each.getValue(), RecordEdits.removeName(ZONE, "host" + round)));
      }
    }
    return millis;
  }

  private static double time(BenchCluster cluster, EditRequest request)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    cluster.edit(request);
    return (System.nanoTime() - startNanos) / 1e6;
  }
}
