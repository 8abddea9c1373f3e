package io.swarmdns.bench.membership;

import io.swarmdns.bench.Bench;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNodeConfig;
import io.swarmdns.bench.cluster.FailureDetectionProbe;
import io.swarmdns.bench.cluster.NetworkNamespaces;
import io.swarmdns.bench.cluster.RecordEdits;
import io.swarmdns.bench.cluster.SteadyEdits;
import io.swarmdns.bench.servers.NodeJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests three nodes in three simulated regions. The round-trip time is 20 ms between the first two
/// nodes, and 80 ms between either of them and the third.
///
/// Each node advertises an address that differs from its listening address. In every network
/// namespace, a [io.swarmdns.testkit.peer.DelayProxy] listens on the advertised address and
/// forwards connections to the node with added latency.
record RegionsSoak(ClusterBenchCommand soak, NetworkNamespaces network, double minutes) {
  private static final String ORIGIN = "regions.test.";
  private static final String ADVERTISED = "10.213.78.";
  private static final int NODES = 3;
  private static final double NEAR_MILLIS = 20;
  private static final double FAR_MILLIS = 80;
  private static final int PORTS = 3;
  private static final int EDITS_PER_SECOND = 20;

  /// Runs the test.
  ///
  /// @return true if no node was falsely declared dead and no edit failed
  boolean run() throws IOException, InterruptedException {
    var proxies = new ArrayList<Process>();
    try {
      for (int node = 1; node <= NODES; node++) {
        proxies.add(startProxies(node));
      }
      Path home = soak.bench.freshDirectory("regions");
      var homes = new ArrayList<BenchNodeConfig>();
      for (int node = 1; node <= NODES; node++) {
        homes.add(home(node, home.resolve("n" + node)));
      }
      try (var cluster = network.createCluster(soak.program(), homes)) {
        return measure(cluster);
      }
    } finally {
      proxies.forEach(Process::destroy);
    }
  }

  private BenchNodeConfig home(int node, Path directory) {
    return new BenchNodeConfig(
        "n" + node,
        ADVERTISED + node,
        network.address(node),
        soak.ports(),
        directory,
        directory.resolve("data"),
        "  region: r" + node + "\n  profile: wan\n");
  }

  /// Starts a process in the node's network namespace. The process runs the delay proxies for all
  /// connections from this node.
  private Process startProxies(int node) throws IOException, InterruptedException {
    var command = new ArrayList<>(network.execPrefix(node));
    command.addAll(
        List.of(
            NodeJvm.JAVA,
            "-XX:+UseSerialGC",
            "-Xmx128m",
            "-cp",
            System.getProperty("java.class.path"),
            Bench.class.getName(),
            "delay"));
    for (int other = 1; other <= NODES; other++) {
      String advertised = ADVERTISED + other;
      network.runIn(node, "ip", "addr", "add", advertised + "/32", "dev", "lo");
      // A node also uses its advertised address to reach itself. That route has no delay.
      double delay = other == node ? 0 : roundTripMillis(node, other) / 2;
      for (int i = 0; i < PORTS; i++) {
        int port = soak.ports().control() + i;
        command.add("%s,%s,%d,%s".formatted(advertised, network.address(other), port, delay));
      }
    }
    var process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    if (!"ready".equals(process.inputReader().readLine())) {
      process.destroy();
      throw new IOException("the delay proxies failed to start; command: " + command);
    }
    return process;
  }

  private static double roundTripMillis(int one, int other) {
    return one == NODES || other == NODES ? FAR_MILLIS : NEAR_MILLIS;
  }

  private boolean measure(BenchCluster cluster) throws IOException, InterruptedException {
    try {
      cluster.edit(RecordEdits.create(ORIGIN));
      try (var edits = SteadyEdits.start(cluster.node(1), ORIGIN, EDITS_PER_SECOND)) {
        int falsePositives = FailureDetectionProbe.countFalsePositives(cluster, minutes * 60);
        var figures = edits.end();
        System.out.printf(
            "RESULT partitions case=regions-20-80 minutes=%.1f false_deaths=%d edits=%d failed=%d"
                + " commit_p50_ms=%.0f commit_p99_ms=%.0f%n",
            minutes,
            falsePositives,
            figures.edits(),
            figures.failed(),
            figures.p50Millis(),
            figures.p99Millis());
        cluster.awaitEqual(ORIGIN);
        return falsePositives == 0 && figures.failed() == 0;
      }
    } catch (IOException e) {
      throw new IOException(cluster.logTails(), e);
    }
  }
}
