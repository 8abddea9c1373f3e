package io.swarmdns.bench.membership;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.cluster.AttemptResult;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.ClusterFault;
import io.swarmdns.bench.cluster.ClusterFaultRound;
import io.swarmdns.bench.cluster.EditAttempt;
import io.swarmdns.bench.cluster.FailureDetectionProbe;
import io.swarmdns.bench.cluster.LeaderFreeze;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.NetworkPartition;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.SteadyEdits;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Tests a three-node cluster in network namespaces under one-way and two-way partitions, a frozen
/// leader, packet loss, wide-area latency and a restart of all nodes. No acknowledged edit may be
/// lost, the unaffected nodes must keep working, and all nodes must have identical data afterwards.
@Command(
    name = "partitions",
    hidden = true,
    description =
        "Tests a cluster under network partitions, frozen"
            + " nodes, packet loss and wide-area latency.")
public final class PartitionsSoak extends ClusterBenchCommand {
  private static final int NODES = 3;
  private static final String ORIGIN = "soak.test.";

  /// The maximum time that an isolated node is allowed to take to reject an edit, once the node has
  /// detected the partition.
  private static final double REFUSAL_SECONDS_MAX = 2;

  /// How long the test waits for an isolated node to detect the partition. This is longer than the
  /// timeout after which a leader steps down.
  private static final long DETECTION_MILLIS = 3_000;

  private static final long ATTEMPT_MILLIS = 10_000;
  private static final int LOSS_PERCENT = 30;
  private static final int EDITS_PER_SECOND = 20;

  @Option(
      names = "--rounds",
      description = "number of rounds for each kind of fault; default: ${DEFAULT-VALUE}")
  int rounds = 3;

  @Option(
      names = "--freeze",
      paramLabel = "SECONDS",
      description = "how long the leader process is suspended; default: ${DEFAULT-VALUE}")
  double freezeSeconds = 30;

  @Option(
      names = "--minutes",
      description =
          "duration of the regions case in minutes; the loss case uses this"
              + " value, but at most 1 minute; default: ${DEFAULT-VALUE}")
  double minutes = 10;

  @Option(
      names = "--cases",
      split = ",",
      description = "cases to run, from ${COMPLETION-CANDIDATES}; default: all")
  Set<Case> cases = EnumSet.allOf(Case.class);

  /// The test cases, as selected by `--cases`.
  public enum Case {
    PARTITIONS,
    FREEZE,
    LOSS,
    RESTART,
    REGIONS;

    /// Returns the value that `--cases` accepts. The value must stay the same when an enum constant
    /// is renamed.
    @Override
    public String toString() {
      return this == PARTITIONS ? "CUTS" : name();
    }
  }

  private int number;
  private boolean passed = true;

  @Override
  public Integer call() throws Exception {
    if (isSkipped(NetworkNamespaces.missingPrerequisite())) {
      return NOT_RUN;
    }
    try (var network = NetworkNamespaces.create(NODES)) {
      if (!EnumSet.of(Case.REGIONS).containsAll(cases)) {
        try (var cluster = createCluster(network)) {
          attack(cluster, network);
        }
      }
      if (cases.contains(Case.REGIONS)) {
        passed &= new RegionsSoak(this, network, minutes).run();
      }
    }
    return passed ? 0 : 1;
  }

  private BenchCluster createCluster(NetworkNamespaces network)
      throws IOException, InterruptedException {
    Path home = bench.freshDirectory("partitions");
    var homes = new ArrayList<BenchNodeConfig>();
    for (int i = 1; i <= NODES; i++) {
      homes.add(BenchNodeConfig.of("n" + i, network.address(i), ports(), home.resolve("n" + i)));
    }
    return network.createCluster(program(), homes);
  }

  private void attack(BenchCluster cluster, NetworkNamespaces network)
      throws IOException, InterruptedException {
    try {
      cluster.edit(RecordEdits.create(ORIGIN));
      if (cases.contains(Case.PARTITIONS)) {
        partitions(cluster, network);
      }
      if (cases.contains(Case.FREEZE)) {
        repeat("freeze", cluster, new LeaderFreeze(freezeSeconds));
      }
      if (cases.contains(Case.LOSS)) {
        packetLoss(cluster, network);
      }
      if (cases.contains(Case.RESTART)) {
        restart(cluster);
      }
    } catch (IOException e) {
      throw new IOException(cluster.logTails(), e);
    }
  }

  private void partitions(BenchCluster cluster, NetworkNamespaces network)
      throws IOException, InterruptedException {
    for (var target : NetworkPartition.Target.values()) {
      checkMinorityRejectsEdits(cluster, network, target);
      for (var direction : NetworkNamespaces.Direction.values()) {
        repeat(
            "cut-" + target + "-" + direction,
            cluster,
            new NetworkPartition(network, target, direction));
      }
    }
  }

  private void repeat(String name, BenchCluster cluster, ClusterFault fault)
      throws IOException, InterruptedException {
    for (int round = 1; round <= rounds; round++) {
      var outcome = ClusterFaultRound.run(cluster, fault, ++number);
      passed &= outcome.passed();
      System.out.printf(
          "RESULT partitions case=%s edits=%d lost_edits=%d doubled_edits=%d wrong=%d gap_ms=%.0f"
              + " queries=%d lost_queries=%d%n",
          name.toLowerCase(Locale.ROOT),
          outcome.edits(),
          outcome.lostEdits(),
          outcome.doubledEdits(),
          outcome.problems().size(),
          outcome.gapMillis(),
          outcome.queries(),
          outcome.lostQueries());
      outcome.problems().forEach(problem -> System.out.println("  WRONG: " + problem));
    }
  }

  /// Checks that an isolated node still answers queries, and rejects edits promptly with a clear
  /// error.
  private void checkMinorityRejectsEdits(
      BenchCluster cluster, NetworkNamespaces network, NetworkPartition.Target target)
      throws IOException, InterruptedException {
    var cut = new NetworkPartition(network, target, NetworkNamespaces.Direction.BOTH);
    var leaderBefore = cluster.leader();
    cut.inject(cluster);
    TimeUnit.MILLISECONDS.sleep(DETECTION_MILLIS);
    var node = isolatedNode(cluster, target, leaderBefore.orElseThrow());
    long startNanos = System.nanoTime();
    var outcome =
        EditAttempt.send(
            node.admin(), RecordEdits.address(ORIGIN, "cut", 1, Wait.COMMITTED), ATTEMPT_MILLIS);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    boolean clear =
        outcome instanceof AttemptResult.Rejected(var refused)
            && refused.getKind() == Refused.Kind.NO_LEADER
            && refused.getProblemsCount() > 0;
    boolean answers = node.answers(ORIGIN);
    passed &= clear && answers && seconds <= REFUSAL_SECONDS_MAX;
    System.out.println("result of a change submitted to the isolated node: " + outcome);
    System.out.printf(
        "RESULT partitions case=refusal-%s refused_s=%.2f clear=%s answers=%s%n",
        target.name().toLowerCase(Locale.ROOT), seconds, clear, answers);
    cut.repair(cluster);
    cluster.awaitHealthy();
    cluster.awaitEqual(ORIGIN);
  }

  /// Returns the node that a [NetworkPartition] isolates for the given target.
  private static BenchNode isolatedNode(
      BenchCluster cluster, NetworkPartition.Target target, BenchNode leaderBefore) {
    return target == NetworkPartition.Target.LEADER
        ? leaderBefore
        : cluster.nodesExcept(leaderBefore).getFirst();
  }

  private void packetLoss(BenchCluster cluster, NetworkNamespaces network)
      throws IOException, InterruptedException {
    for (int node = 1; node <= NODES; node++) {
      network.dropPackets(node, LOSS_PERCENT);
    }
    try (var edits = SteadyEdits.start(cluster.node(1), ORIGIN, EDITS_PER_SECOND)) {
      int falsePositives =
          FailureDetectionProbe.countFalsePositives(cluster, Math.min(minutes, 1) * 60);
      var figures = edits.end();
      System.out.printf(
          "RESULT partitions case=loss-%d-percent edits=%d failed=%d commit_p50_ms=%.0f"
              + " commit_p99_ms=%.0f taken_for_dead=%d%n",
          LOSS_PERCENT,
          figures.edits(),
          figures.failed(),
          figures.p50Millis(),
          figures.p99Millis(),
          falsePositives);
    }
    for (int node = 1; node <= NODES; node++) {
      network.heal(node);
    }
    cluster.awaitHealthy();
    cluster.awaitEqual(ORIGIN);
  }

  /// Checks that each node serves the zone from its own disk when it restarts while all other nodes
  /// are down.
  private static void restart(BenchCluster cluster) throws IOException, InterruptedException {
    for (BenchNode node : cluster.nodes()) {
      node.kill();
    }
    for (BenchNode node : cluster.nodes()) {
      long startNanos = System.nanoTime();
      node.start();
      Await.until(
          node.name() + " serves the zone without a quorum",
          BenchCluster.TIMEOUT,
          () -> node.answers(ORIGIN));
      System.out.printf(
          "RESULT partitions case=restart-alone node=%s answers_after_s=%.1f%n",
          node.name(), (System.nanoTime() - startNanos) / 1e9);
      node.kill();
    }
    for (BenchNode node : cluster.nodes()) {
      node.start();
    }
    cluster.awaitHealthy();
    cluster.awaitEqual(ORIGIN);
    System.out.println("RESULT partitions case=restart-all equal=true");
  }
}
