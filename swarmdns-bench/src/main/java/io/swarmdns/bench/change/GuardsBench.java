package io.swarmdns.bench.change;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.cluster.AttemptResult;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.ClosedLoop;
import io.swarmdns.bench.cluster.EditAttempt;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.load.PairedRounds;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the cost of the change guards in a cluster of three nodes.
@Command(
    name = "guards",
    description =
        "Compares additions in a protected and an unprotected zone, and times deletions while a node is frozen.",
    footer = "%nExample:%n  scripts/bench guards --quick")
public final class GuardsBench extends ClusterBenchCommand {
  private static final String PLAIN = "plain.test.";
  private static final String PROTECTED = "protected.test.";
  private static final int WRITERS = 32;

  @Option(names = "--quick", description = "use a tenth of the warm-up and of the rounds")
  boolean quick;

  @Option(
      names = "--paired",
      paramLabel = "ARCHIVE",
      description = "also compare the unprotected zone with the build in this archive")
  @Nullable Path paired;

  private final AtomicInteger names = new AtomicInteger();

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    try (var cluster = createCluster(bench.freshDirectory("guards"), 3)) {
      cluster.edit(RecordEdits.create(PLAIN));
      if (paired != null) {
        try (var other =
            BenchCluster.create(
                NodeLauncher.installed(bench.unpack(paired, "paired")),
                BenchCluster.homes(
                    3, prefix + "1", ports(), bench.freshDirectory("guards-other")))) {
          other.edit(RecordEdits.create(PLAIN));
          compare("unprotected", additions(cluster, PLAIN), additions(other, PLAIN));
        }
        cluster.edit(RecordEdits.remove(PLAIN));
        cluster.edit(RecordEdits.create(PLAIN));
      }
      cluster.edit(RecordEdits.create(PROTECTED));
      swarmctl(cluster.node(0), "zone", "set", PROTECTED, "--protect");
      swarmctl(cluster.node(0), "record", "lock", PROTECTED, "ns1");
      compare("protected", additions(cluster, PROTECTED), additions(cluster, PLAIN));
      measureDeletions(cluster);
    }
    return 0;
  }

  private void compare(String name, PairedRounds.Rate ours, PairedRounds.Rate other)
      throws IOException, InterruptedException {
    for (int second = 0; second < (quick ? 6 : 60); second++) {
      var _ = ours.measure(1) + other.measure(1);
    }
    PairedRounds.compareRates(
        "guards case=" + name + " edits_per_second", ours, other, quick ? 40 : 400);
  }

  private PairedRounds.Rate additions(BenchCluster cluster, String zone) {
    var leader = cluster.leader().orElseThrow();
    ClosedLoop.Writer writer =
        number ->
            commit(
                leader,
                RecordEdits.address(zone, "h" + names.incrementAndGet(), number, Wait.COMMITTED));
    return seconds -> ClosedLoop.run(Collections.nCopies(WRITERS, writer), seconds).perSecond();
  }

  private void measureDeletions(BenchCluster cluster) throws IOException, InterruptedException {
    var leader = cluster.leader().orElseThrow();
    var frozen = cluster.nodesExcept(leader).getFirst();
    ClosedLoop.Writer writer =
        number -> {
          commit(leader, RecordEdits.address(PROTECTED, "old", number, Wait.COMMITTED));
          return commit(leader, RecordEdits.removeName(PROTECTED, "old"));
        };
    var healthy = ClosedLoop.run(List.of(writer), 1);
    frozen.signal("STOP");
    try {
      System.out.printf(
          "RESULT guards case=deletion p50_ms=%.1f frozen_p99_ms=%.0f%n",
          healthy.p50Millis(), ClosedLoop.run(List.of(writer), 3).p99Millis());
    } finally {
      frozen.signal("CONT");
    }
  }

  private static long commit(BenchNode node, EditRequest request)
      throws IOException, InterruptedException {
    var result = EditAttempt.send(node.admin(), request, BenchCluster.TIMEOUT.toMillis());
    if (result instanceof AttemptResult.Done(long nanos, _)) {
      return nanos;
    }
    throw new IOException("a change failed: " + result);
  }
}
