package io.swarmdns.bench.change;

import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.IdleMachineCheck;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.SteadyEdits;
import io.swarmdns.bench.load.BenchZone;
import io.swarmdns.bench.load.QueryMix;
import io.swarmdns.bench.load.SigningMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Measures the overhead of cluster membership. Compares the CPU time per query of a follower in a
/// three-node cluster, which applies 100 edits per second by default, with that of a standalone
/// node without edits. The two measurements alternate within one run.
@Command(
    name = "busy",
    description =
        "Compares CPU time per query on a standalone node"
            + " and in a cluster that applies changes.",
    footer = "%nExample:%n  scripts/bench busy --quick")
public final class BusyBench extends ClusterBenchCommand {
  private static final String EDITED = "edited.test.";
  private static final double LOAD_SHARE = 0.6;
  private static final double WARM_UP_SECONDS = 5;

  @Option(
      names = "--quick",
      description = "run 3 rounds of 4 seconds instead of 8 rounds of 10 seconds")
  boolean quick;

  @Option(names = "--edits", description = "changes per second; default: ${DEFAULT-VALUE}")
  int editsPerSecond = 100;

  private final BenchZone zone = BenchZone.HOSTER;

  @Override
  public Integer call() throws Exception {
    IdleMachineCheck.warnIfBusy();
    int turns = quick ? 3 : 8;
    double seconds = quick ? 4 : 10;
    Path home = bench.freshDirectory("busy");
    Path file = zone.file(bench.home().data(), SigningMode.UNSIGNED);
    var homes = homes(home, 4);
    try (var standalone = startStandalone(homes.getLast(), file);
        var cluster = BenchCluster.create(program(), homes.subList(0, 3))) {
      cluster.node(0).admin().importZone(zone.origin(), file);
      cluster.edit(RecordEdits.create(EDITED));
      compare(cluster, standalone, turns, seconds);
    }
    return 0;
  }

  private BenchNode startStandalone(BenchNodeConfig home, Path zoneFile)
      throws IOException, InterruptedException {
    Path zones = Files.createDirectories(home.directory().resolve("zones"));
    Files.copy(zoneFile, zones.resolve(zoneFile.getFileName()));
    var node =
        BenchNode.standalone(
            program(), home.withExtraConfig("zones:\n  directory: \"" + zones + "\"\n"));
    node.start();
    Await.until(
        "the standalone node serves the zone",
        BenchCluster.TIMEOUT,
        () -> node.answers(zone.origin()));
    return node;
  }

  private void compare(BenchCluster cluster, BenchNode standalone, int turns, double seconds)
      throws IOException, InterruptedException {
    // Measure a follower: its CPU time covers queries and applying edits, but not the leader's
    // work.
    var leader = cluster.leader().orElseThrow(() -> new IOException("the cluster has no leader"));
    var follower = cluster.nodesExcept(leader).getFirst();
    Path queries = QueryMix.MIXED.file(zone, bench.home().data());
    var generator = bench.home().loadGenerator();
    generator.run(follower.home().dns(), queries, WARM_UP_SECONDS, 0);
    generator.run(standalone.home().dns(), queries, WARM_UP_SECONDS, 0);
    double rate = generator.rateAt(LOAD_SHARE, standalone.home().dns(), queries, standalone.pid());
    var standalonePerQuery = new Measurements();
    var clusterPerQuery = new Measurements();
    for (int turn = 0; turn < turns; turn++) {
      standalonePerQuery.add(microsPerQuery(standalone, queries, seconds, rate));
      try (var edits = SteadyEdits.start(leader, EDITED, editsPerSecond)) {
        clusterPerQuery.add(microsPerQuery(follower, queries, seconds, rate));
        edits.end();
      }
    }
    double ratio = clusterPerQuery.median() / standalonePerQuery.median();
    System.out.printf(
        "%.0f queries per second: %.2f µs of CPU time per query on a standalone node,"
            + " %.2f µs in a cluster with %d changes per second (%.1f %% more)%n",
        rate,
        standalonePerQuery.median(),
        clusterPerQuery.median(),
        editsPerSecond,
        (ratio - 1) * 100);
    System.out.printf(
        "RESULT busy case=%d-edits alone_us=%.3f swarm_us=%.3f ratio=%.3f qps=%.0f turns=%d%n",
        editsPerSecond, standalonePerQuery.median(), clusterPerQuery.median(), ratio, rate, turns);
  }

  private double microsPerQuery(BenchNode node, Path queries, double seconds, double rate)
      throws IOException, InterruptedException {
    long before = node.cpuMicros();
    var outcome = bench.home().loadGenerator().run(node.home().dns(), queries, seconds, rate);
    if (outcome.answered() == 0) {
      throw new IOException(
          "node " + node.name() + " did not answer any query; end of its log:\n" + node.logTail());
    }
    return (node.cpuMicros() - before) / (double) outcome.answered();
  }
}
