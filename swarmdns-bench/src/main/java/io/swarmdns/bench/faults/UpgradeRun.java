package io.swarmdns.bench.faults;

import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.NodeLauncher;
import io.swarmdns.proto.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/// Upgrades a cluster one node at a time while edits and queries continue. Checks that an upgraded
/// node can be downgraded again as long as another node still runs the old build. Also checks that,
/// once the cluster has raised its feature level, a downgraded node reports that its version is too
/// old.
///
/// @param setup describes the cluster, which is created with the old build
/// @param after the launcher of the new build
public record UpgradeRun(SoakSetup setup, NodeLauncher after) {
  /// Part of the message that the leader logs when it raises the feature level.
  private static final String RAISED = "every node knows feature level";

  /// Part of the status warning that a node reports when its version is too old to apply an entry
  /// of the replicated log.
  private static final String TOO_OLD = "newer version";

  private record Step(int node, boolean upgrade) {}

  private static final List<Step> STEPS =
      List.of(
          new Step(0, true),
          new Step(1, true),
          new Step(1, false),
          new Step(1, true),
          new Step(2, true));

  /// @return true if no edit was lost or applied twice, and all query checks passed
  public boolean run() throws IOException, InterruptedException {
    try (var cluster = SoakCluster.create(setup)) {
      boolean right = true;
      int number = 0;
      int formerLevel = featureLevel(cluster.nodes().getFirst());
      for (Step step : STEPS) {
        var node = cluster.nodes().get(step.node());
        var plan =
            FaultPlan.ofAction(
                node,
                step.upgrade() ? "was upgraded" : "was downgraded",
                () -> change(node, step.upgrade() ? after : setup.program()));
        right &= run(cluster, step.upgrade() ? "upgrade" : "back", plan, ++number);
      }
      var first = cluster.nodes().getFirst();
      if (featureLevel(first) == formerLevel) {
        System.out.println(
            "both builds have the same feature level, so a downgrade must still work");
        var back =
            FaultPlan.ofAction(first, "was downgraded", () -> change(first, setup.program()));
        return run(cluster, "back", back, ++number) && right;
      }
      Await.until(
          "the leader raises the feature level",
          BenchCluster.TIMEOUT,
          () -> isFeatureLevelRaised(cluster));
      var plan =
          FaultPlan.ofAction(
              first,
              "was downgraded, reported that its version is too old, and was upgraded again",
              () -> tryDowngrade(first));
      right &= run(cluster, "too-late", plan, ++number);
      return right;
    }
  }

  private static void change(SoakNode node, NodeLauncher program)
      throws IOException, InterruptedException {
    node.stop();
    node.install(program);
    node.start();
  }

  /// Downgrades a node to the old build, waits for the node's warning that its version is too old,
  /// and then upgrades the node again. The failed downgrade must not lose data.
  private void tryDowngrade(SoakNode node) throws IOException, InterruptedException {
    change(node, setup.program());
    Await.until(
        "the downgraded node warns that its version is too old",
        BenchCluster.TIMEOUT,
        () ->
            BenchCluster.status(node.process()).stream()
                .flatMap(status -> status.getWarningsList().stream())
                .anyMatch(warning -> warning.contains(TOO_OLD)));
    node.stop();
    // Ignore the answers that the old build gave while it could not apply the log.
    var _ = node.checker().takeFindings();
    var _ = node.checker().takeExamples();
    node.install(after);
    node.start();
  }

  /// Returns the highest feature level that the node's build supports.
  private static int featureLevel(SoakNode node) throws IOException {
    var status =
        BenchCluster.status(node.process())
            .orElseThrow(
                () -> new IOException(node.process().name() + " does not report its status"));
    return status.getNodesList().stream()
        .map(NodeStatus::getMetadata)
        .filter(member -> member.getName().equals(status.getAskedNode()))
        .findFirst()
        .orElseThrow()
        .getFeatureLevel();
  }

  private static boolean isFeatureLevelRaised(SoakCluster cluster) throws IOException {
    for (SoakNode node : cluster.nodes()) {
      if (Files.readString(node.process().home().log()).contains(RAISED)) {
        return true;
      }
    }
    return false;
  }

  private static boolean run(SoakCluster cluster, String name, FaultPlan plan, int number)
      throws IOException, InterruptedException {

    var outcome = FaultRound.run(cluster, plan, number);
    var queries = outcome.queries();
    System.out.println(outcome.description());
    outcome.problems().forEach(problem -> System.out.println("  " + problem));
    System.out.printf(
        "RESULT upgrade step=%d case=%s edits=%d lost_edits=%d doubled_edits=%d queries=%d"
            + " unanswered=%d wrong_answers=%d older_serials=%d gap_ms=%.0f%n",
        number,
        name,
        outcome.edits(),
        outcome.lostEdits(),
        outcome.doubledEdits(),
        queries.sent(),
        queries.unanswered(),
        queries.wrong(),
        queries.serialRegressions(),
        outcome.gapMillis());
    // The old build can serve stale answers while it starts, regardless of any upgrade. Such
    // answers are therefore tolerated in the steps that start the old build.
    boolean startedOld = !name.equals("upgrade");
    return outcome.lostEdits() + outcome.doubledEdits() + queries.unanswered() == 0
        && (startedOld || queries.wrong() + queries.serialRegressions() == 0);
  }
}
