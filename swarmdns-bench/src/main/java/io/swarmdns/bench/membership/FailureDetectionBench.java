package io.swarmdns.bench.membership;

import io.swarmdns.bench.BackgroundWork;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.FailureDetectionProbe;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.LoadGenerator;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures how soon each node detects that another node was killed. Also counts false positives:
/// running nodes that are declared dead while queries use 60 % of a core.
@Command(
    name = "detect",
    description =
        "Measures the time to detect a killed node, and"
            + " counts false detections under query load.",
    footer = "%nExample:%n  scripts/bench detect --rounds 5 --minutes 1")
public final class FailureDetectionBench extends ClusterBenchCommand {
  private static final double LOAD_SHARE = 0.6;
  private static final double DETECTION_SECONDS_MAX = 60;
  private static final double WARM_UP_SECONDS = 3;

  @Option(names = "--quick", description = "run 5 kills and 1 minute under load")
  boolean quick;

  @Option(names = "--rounds", description = "number of times to kill a node; default: 20")
  int rounds = -1;

  @Option(
      names = "--minutes",
      description = "minutes to run under query load without killing a node; default: 10")
  double minutes = -1;

  @Option(
      names = "--nodes",
      description = "number of nodes in the cluster; default: ${DEFAULT-VALUE}")
  int nodes = 3;

  private int missed;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    int kills = rounds >= 0 ? rounds : quick ? 5 : 20;
    double loadMinutes = minutes >= 0 ? minutes : quick ? 1 : 10;
    Path home = bench.freshDirectory("detect");
    var zone = BenchZone.HOSTER;
    var noticed = new Measurements();
    try (var cluster = createCluster(home, nodes)) {
      Path file = zone.file(bench.home().data(), SigningMode.UNSIGNED);
      cluster.node(0).admin().importZone(zone.origin(), file);
      for (int round = 0; round < kills; round++) {
        killOne(cluster, cluster.node(round % nodes), noticed);
      }
      int falsePositives = loadMinutes > 0 ? underLoad(cluster, zone, loadMinutes) : 0;
      System.out.printf(
          "RESULT detect case=%d kills=%d p50_ms=%.0f max_ms=%.0f missed=%d minutes=%.1f"
              + " false_positives=%d%n",
          nodes, kills, noticed.median(), noticed.max(), missed, loadMinutes, falsePositives);
      return missed == 0 && falsePositives == 0 ? 0 : 1;
    }
  }

  private void killOne(BenchCluster cluster, BenchNode victim, Measurements noticed)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    victim.kill();
    var times =
        FailureDetectionProbe.awaitDead(cluster, victim.name(), startNanos, DETECTION_SECONDS_MAX);
    System.out.printf(
        "killed %s; detection time of each other node in ms: %s%n", victim.name(), times);
    times.values().forEach(noticed::add);
    missed += nodes - 1 - times.size();
    victim.start();
    cluster.awaitHealthy();
  }

  /// Sends queries to all nodes and returns how often a running node was wrongly declared dead. The
  /// query rates of all nodes add up to a rate that uses 60 % of one core.
  private int underLoad(BenchCluster cluster, BenchZone zone, double loadMinutes)
      throws IOException, InterruptedException {
    Path queries = QueryMix.MIXED.file(zone, bench.home().data());
    var generator = bench.home().loadGenerator();
    var first = cluster.node(0);
    generator.run(first.home().dns(), queries, WARM_UP_SECONDS, 0);
    double rate = generator.rateAt(LOAD_SHARE, first.home().dns(), queries, first.pid()) / nodes;
    double seconds = loadMinutes * 60;
    System.out.printf(
        "sending queries to each of %d nodes at %.0f per second for %.0f s%n",
        nodes, rate, seconds);
    var loads = new ArrayList<BackgroundWork<LoadGenerator.Outcome>>();
    for (BenchNode node : cluster.nodes()) {
      var server = node.home().dns();
      loads.add(BackgroundWork.start(() -> generator.run(server, queries, seconds, rate)));
    }
    int falsePositives = FailureDetectionProbe.countFalsePositives(cluster, seconds);
    for (var load : loads) {
      var outcome = load.await();
      System.out.printf(
          "a node answered %d of %d queries, p99 latency %.0f µs%n",
          outcome.answered(), outcome.sent(), outcome.p99());
    }
    return falsePositives;
  }
}
