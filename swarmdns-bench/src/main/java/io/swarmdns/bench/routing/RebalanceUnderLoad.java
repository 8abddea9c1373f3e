package io.swarmdns.bench.routing;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.change.CommitBench;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.EditChainCheck;
import io.swarmdns.bench.cluster.EditChainWriter;
import io.swarmdns.bench.cluster.GroupMoveTracker;
import io.swarmdns.bench.cluster.PacedQueries;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.cluster.RecordEdits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Measures how placement groups are rebalanced when one node is added and another is removed.
/// Meanwhile, the nodes receive queries for all zones, and records are added to some zones.
record RebalanceUnderLoad(ClusterBenchCommand command, int queriesPerSecond) {
  private static final int NODES = 5;
  private static final int GROUPS = 8;
  private static final int COPIES = 3;
  private static final int ZONES = 64;
  private static final int WRITERS = 8;
  private static final long WRITER_PACE_MILLIS = 400;

  void measure(boolean quick) throws IOException, StatusException, InterruptedException {
    Path home = command.bench.freshDirectory("relay-moves");
    var homes = command.oversubscribedHomes(home, NODES + 1);
    try (var cluster = BenchCluster.create(command.lightweightProgram(), homes.subList(0, NODES))) {
      var zones = PlacedZones.create(cluster, GROUPS, COPIES, ZONES, home);
      importLarge(cluster, home, quick ? 5_000 : 50_000);
      cluster.awaitIdle();
      var writers = new ArrayList<EditChainWriter>();
      for (int i = 0; i < WRITERS; i++) {
        String origin = "edited" + i + ".test.";
        cluster.edit(RecordEdits.create(origin));
        writers.add(
            EditChainWriter.start(origin, cluster.admins().subList(0, 3), WRITER_PACE_MILLIS));
      }
      var moves = new GroupMoveTracker(cluster, GROUPS, COPIES);

      var fifth = cluster.node(NODES - 1);
      var streams = PacedQueries.startAll(cluster.nodes(), zones.origins(), queriesPerSecond);
      long startNanos = System.nanoTime();
      cluster.prepare(command.lightweightProgram(), homes.getLast()).start();
      cluster.awaitHealthy();
      report("node-added", moves.await(startNanos), streams);

      streams =
          PacedQueries.startAll(
              cluster.nodes().subList(0, NODES - 1), zones.origins(), queriesPerSecond);
      startNanos = System.nanoTime();
      fifth.stop();
      cluster.node(0).admin().remove(fifth.name());
      report("node-removed", moves.await(startNanos), streams);
      check(cluster, writers);
    }
  }

  /// Imports large zones, so that moving a placement group transfers a significant amount of data.
  private static void importLarge(BenchCluster cluster, Path home, int records)
      throws IOException, StatusException, InterruptedException {
    Path file = home.resolve("large.zone");
    CommitBench.writeLarge(file, records);
    for (int i = 0; i < GROUPS; i++) {
      cluster.node(0).admin().importZone("large" + i + ".test.", file);
    }
  }

  private static void report(String name, GroupMoveTracker.Moved moved, List<PacedQueries> streams)
      throws InterruptedException {
    var all = PacedQueries.endAll(streams).getFirst();
    System.out.printf(
        "RESULT relay case=%s seconds=%.1f groups_moved=%d moved_mb=%.1f queries=%d"
            + " lost_queries=%d refused=%d p99_us=%.0f%n",
        name,
        moved.seconds(),
        moved.groups(),
        moved.bytes() / 1e6,
        all.sent(),
        all.lost(),
        all.refused(),
        all.p99Micros());
  }

  private static void check(BenchCluster cluster, List<EditChainWriter> writers)
      throws IOException, InterruptedException {
    int edits = 0;
    int lost = 0;
    int doubled = 0;
    for (EditChainWriter writer : writers) {
      writer.end();
      if (writer.failure().isPresent()) {
        throw new IOException(writer.origin(), writer.failure().get());
      }
      var found = EditChainCheck.at(cluster.node(1), writer);
      edits += writer.steps();
      lost += found.lost();
      doubled += found.doubled();
    }
    System.out.printf(
        "RESULT relay case=moved-edits edits=%d lost_edits=%d doubled_edits=%d%n",
        edits, lost, doubled);
  }
}
