package io.swarmdns.bench.change;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.HostedZones;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures bulk operations on a hosting provider's zones, in a three-node cluster and on
/// standalone Knot DNS and PowerDNS servers.
@Command(
    name = "hoster",
    description =
        "Creates, changes, exports and moves thousands of small"
            + " zones, compared with Knot DNS and PowerDNS.",
    footer = "%nExample:%n  scripts/bench hoster --zones 5000 --seconds 60")
public final class HosterBench extends ClusterBenchCommand {
  private static final int RECORDS = 12;

  @Option(
      names = "--zones",
      split = ",",
      paramLabel = "COUNT",
      description = "numbers of zones to measure; default: 500,5000,50000")
  List<Integer> counts = List.of(500, 5_000, 50_000);

  @Option(
      names = "--seconds",
      description =
          "duration of the phase that continuously creates and deletes zones,"
              + " or 0 to stop after the export; default: ${DEFAULT-VALUE}")
  int seconds = 600;

  @Option(
      names = "--java",
      paramLabel = "FLAGS",
      description = "JVM options for each node, such as -Xmx256m")
  String java = "";

  @Option(
      names = "--by-calls",
      description = "create the zones with 64 concurrent API calls instead of swarmctl apply")
  boolean byCalls;

  @Option(names = "--no-peers", description = "skip the comparison with PowerDNS and Knot DNS")
  boolean noPeers;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    for (int count : counts) {
      Path home = bench.freshDirectory("hoster").toAbsolutePath();
      var zones = new HostedZones(count, RECORDS);
      zones.write(Files.createDirectory(home.resolve("zones")));
      var peers =
          noPeers
              ? Map.<String, String>of()
              : new HosterBaselines(zones, home, bench.firstPort + 20).measure();
      var program = program(java);
      var homes = homes(home, 4);
      try (var cluster = BenchCluster.create(program, homes.subList(0, 3))) {
        Path swarmctl = bench.home().install().resolve("bin/swarmctl");
        var day = new HosterWorkload(cluster, zones, home, swarmctl, peers, new AtomicInteger());
        day.measureBulkOperations(byCalls);
        if (seconds > 0) {
          day.measureSmallEditsDuringBulk();
          day.measureChurn(seconds, () -> cluster.prepare(program, homes.getLast()).start());
          day.spread();
        }
      }
    }
    return 0;
  }
}
