package io.swarmdns.bench.membership;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.IoAction;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.change.CommitBench;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.PacedQueries;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.SteadyEdits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Adds a fourth node to a three-node cluster that holds a large zone. Measures how soon the new
/// node is READY, and the effect on query and edit latency at the existing nodes.
@Command(
    name = "join",
    description = "Adds a node to a cluster with a large zone while queries and changes continue.",
    footer = "%nExample:%n  scripts/bench join --quick")
public final class JoinBench extends ClusterBenchCommand {
  private static final String LARGE = "large.test.";
  private static final String EDITED = "edited.test.";
  private static final int EDITS_PER_SECOND = 50;
  private static final int QUERIES_PER_SECOND = 1_000;
  private static final Duration READY_MAX = Duration.ofMinutes(10);

  @Option(names = "--quick", description = "use 100,000 records instead of 1,000,000")
  boolean quick;

  @Option(names = "--records", description = "number of records in the large zone")
  int records = -1;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    int count = records >= 0 ? records : quick ? 100_000 : 1_000_000;
    Path home = bench.freshDirectory("join");
    Path file = home.resolve("large.zone");
    CommitBench.writeLarge(file, count);
    var homes = homes(home, 4);
    try (var cluster = BenchCluster.create(program(), homes.subList(0, 3))) {
      cluster.edit(RecordEdits.create(EDITED));
      cluster.node(0).admin().importZone(LARGE, file);
      var before = LoadResult.of(cluster.nodes(), () -> Thread.sleep(quick ? 5_000 : 20_000));
      var fourth = cluster.prepare(program(), homes.getLast());
      var others = cluster.nodes().subList(0, 3);
      var seconds = new Measurements();
      var meanwhile = LoadResult.of(others, () -> seconds.add(startAndAwait(fourth)));
      cluster.awaitEqual(LARGE);
      print(count, seconds.max(), before, meanwhile);
    }
    return 0;
  }

  private static double startAndAwait(BenchNode node) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    node.start();
    Await.until(
        "the new node is READY and serves the zone",
        READY_MAX,
        () -> node.isReady() && node.answers(LARGE));
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private static void print(
      int count, double readySeconds, LoadResult before, LoadResult meanwhile) {
    System.out.printf(
        "%d records: the new node was READY after %.1f s; p99 latency"
            + " on the other nodes during the join: queries %.0f µs"
            + " (before: %.0f), changes %.1f ms (before: %.1f)%n",
        count,
        readySeconds,
        meanwhile.queryP99Micros(),
        before.queryP99Micros(),
        meanwhile.edits().p99Millis(),
        before.edits().p99Millis());
    System.out.printf(
        "RESULT join case=%d records=%d ready_s=%.2f query_p99_us=%.0f query_p99_before_us=%.0f"
            + " lost_queries=%d commit_p50_ms=%.2f commit_p99_ms=%.2f commit_p50_before_ms=%.2f"
            + " commit_p99_before_ms=%.2f failed_edits=%d%n",
        count,
        count,
        readySeconds,
        meanwhile.queryP99Micros(),
        before.queryP99Micros(),
        meanwhile.lostQueries(),
        meanwhile.edits().p50Millis(),
        meanwhile.edits().p99Millis(),
        before.edits().p50Millis(),
        before.edits().p99Millis(),
        meanwhile.edits().failed());
  }

  /// The latency and loss of queries and edits at a set of nodes while an action ran.
  ///
  /// @param queryP99Micros the highest 99th percentile of query latency among the nodes
  private record LoadResult(double queryP99Micros, long lostQueries, SteadyEdits.Result edits) {

    static LoadResult of(List<BenchNode> nodes, IoAction work)
        throws IOException, InterruptedException {
      var streams = PacedQueries.startAll(nodes, List.of(LARGE), QUERIES_PER_SECOND);
      SteadyEdits.Result edited;
      try (var edits = SteadyEdits.start(nodes.getLast(), EDITED, EDITS_PER_SECOND)) {
        work.run();
        edited = edits.end();
      }
      double p99 = 0;
      long lost = 0;
      for (PacedQueries stream : streams) {
        var outcome = stream.end().getFirst();
        p99 = Math.max(p99, outcome.p99Micros());
        lost += outcome.lost();
      }
      return new LoadResult(p99, lost, edited);
    }
  }
}
