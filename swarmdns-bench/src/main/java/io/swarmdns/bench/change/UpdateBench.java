package io.swarmdns.bench.change;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.DiskSync;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.proto.Grant;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures dynamic updates (RFC 2136) that each replace one RRset. Compares a single SwarmDNS node
/// with Knot DNS and BIND, all on the same disk. Each server responds only after the change is
/// durable.
@Command(
    name = "update",
    description =
        "Measures dynamic updates (RFC 2136) on one node, compared with Knot DNS and BIND.",
    footer = "%nExample:%n  scripts/bench update --quick")
public final class UpdateBench extends ClusterBenchCommand {
  private static final int SYNCS = 200;

  @Option(names = "--quick", description = "measure for 3 seconds per case instead of 15")
  boolean quick;

  @Option(
      names = "--writers",
      split = ",",
      paramLabel = "COUNT",
      description = "numbers of concurrent clients to measure; default: 1,8,64,256")
  List<Integer> writers = List.of(1, 8, 64, 256);

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    double seconds = quick ? 3 : 15;
    Path home = bench.freshDirectory("update");
    double sync = DiskSync.p50Millis(home, SYNCS);
    System.out.printf("disk: appending and syncing 4 KiB takes %.2f ms (median)%n", sync);
    var knot = PeerEditRates.knot(home, bench, writers, seconds);
    var bind = PeerEditRates.bind(home, bench, writers, seconds);
    try (var cluster = createCluster(home, 1)) {
      cluster.edit(RecordEdits.create(UpdateClients.ZONE));
      var node = cluster.node(0);
      node.admin().grant(Grant.Verb.UPDATE, "127.0.0.0/8");
      try (var clients = new UpdateClients(node.home().dns())) {
        PeerEditRates.measure(
            "SwarmDNS", clients::writer, List.of(8), seconds); // warms up the JIT compiler
        for (int count : writers) {
          var start = ClusterAge.of(cluster, UpdateClients.ZONE);
          var ours = PeerEditRates.measure("SwarmDNS", clients::writer, List.of(count), seconds);
          System.out.printf(
              "RESULT update case=%d updates_per_second=%.1f knot_ups=%.1f bind_ups=%.1f ratio=%.2f"
                  + " fsync_p50_ms=%.3f%s%n",
              count,
              ours.of(count),
              knot.of(count),
              bind.of(count),
              ours.of(count) / Math.max(knot.of(count), bind.of(count)),
              sync,
              ClusterAge.of(cluster, UpdateClients.ZONE).since(start));
        }
      }
    }
    return 0;
  }
}
