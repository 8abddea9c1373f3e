package io.swarmdns.bench.routing;

import io.grpc.StatusException;
import io.swarmdns.bench.ClusterBenchCommand;
import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.PacedQueries;
import io.swarmdns.bench.cluster.PlacedZones;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Compares the cost of a relayed query with that of a locally answered query, on two nodes that
/// hold different zones and have one core each.
///
/// The first measurement is the maximum throughput. If a node relays fewer queries per second than
/// it answers locally, then relaying cannot relieve an overloaded node. The second measurement is
/// the latency that relaying adds at a low query rate.
record RelayCost(ClusterBenchCommand command) {
  private static final int GROUPS = 8;
  private static final int ZONES = 64;
  private static final int TURNS = 5;
  private static final int LATENCY_QPS = 1_000;

  /// The configuration that lifts the limits on relaying.
  private static final String UNLIMITED_RELAY =
      "relay:\n  unproven-per-second: 10000000\n  core-percent: 100\n";

  private record Load(Measurements qps, Measurements entryMicros, Measurements peerMicros) {
    Load() {
      this(new Measurements(), new Measurements(), new Measurements());
    }
  }

  private record Delay(Measurements p50Micros, Measurements p99Micros) {
    Delay() {
      this(new Measurements(), new Measurements());
    }
  }

  void measure(double seconds) throws IOException, StatusException, InterruptedException {
    Path home = command.bench.freshDirectory("relay-cost");
    var homes =
        command.homes(home, 2).stream().map(each -> each.withExtraConfig(UNLIMITED_RELAY)).toList();
    try (var cluster = BenchCluster.create(command.program(), homes)) {
      var zones = PlacedZones.create(cluster, GROUPS, 1, ZONES, home);
      var entry = cluster.node(0);
      var peer = cluster.node(1);
      cluster.awaitIdle();
      entry.pin("0");
      peer.pin("1");
      var held = zones.at(entry, true);
      var foreign = zones.at(entry, false);
      measureThroughput(
          entry,
          peer,
          PlacedZones.writeQueries(held, home.resolve("held")),
          PlacedZones.writeQueries(foreign, home.resolve("foreign")),
          seconds);
      measureLatency(entry, held, foreign, seconds);
    }
  }

  private void measureThroughput(
      BenchNode entry, BenchNode peer, Path held, Path foreign, double seconds)
      throws IOException, InterruptedException {
    var local = new Load();
    var relayed = new Load();
    saturate(entry, peer, held, seconds, new Load()); // warms up the JIT compiler
    saturate(entry, peer, foreign, seconds, new Load());
    for (int turn = 0; turn < TURNS; turn++) {
      saturate(entry, peer, held, seconds, local);
      saturate(entry, peer, foreign, seconds, relayed);
    }
    System.out.printf(
        "RESULT relay case=capacity local_qps=%.0f relayed_qps=%.0f ratio=%.3f"
            + " asked_local_us=%.2f asked_relayed_us=%.2f peer_us=%.2f%n",
        local.qps.median(),
        relayed.qps.median(),
        relayed.qps.median() / local.qps.median(),
        local.entryMicros.median(),
        relayed.entryMicros.median(),
        relayed.peerMicros.median());
  }

  /// Sends queries as fast as they are answered, and records the throughput and both nodes' CPU
  /// time per query.
  private void saturate(BenchNode entry, BenchNode peer, Path queries, double seconds, Load to)
      throws IOException, InterruptedException {
    long entryBefore = entry.cpuMicros();
    long peerBefore = peer.cpuMicros();
    var outcome = command.bench.home().loadGenerator().run(entry.home().dns(), queries, seconds, 0);
    if (outcome.answered() == 0 || outcome.wrong() > 0) {
      throw new IOException(
          "node " + entry.name() + " returned incorrect answers or none at all: " + outcome);
    }
    to.qps.add(outcome.qps());
    to.entryMicros.add((entry.cpuMicros() - entryBefore) / (double) outcome.answered());
    to.peerMicros.add((peer.cpuMicros() - peerBefore) / (double) outcome.answered());
  }

  private static void measureLatency(
      BenchNode entry, List<String> held, List<String> foreign, double seconds)
      throws IOException, InterruptedException {
    var local = new Delay();
    var relayed = new Delay();
    long lost = 0;
    for (int turn = 0; turn < TURNS; turn++) {
      lost += sampleLatency(entry, held, seconds, local);
      lost += sampleLatency(entry, foreign, seconds, relayed);
    }
    System.out.printf(
        "RESULT relay case=healthy qps=%d local_p50_us=%.0f relayed_p50_us=%.0f added_p50_us=%.0f"
            + " local_p99_us=%.0f relayed_p99_us=%.0f added_p99_us=%.0f lost=%d%n",
        LATENCY_QPS,
        local.p50Micros.median(),
        relayed.p50Micros.median(),
        relayed.p50Micros.median() - local.p50Micros.median(),
        local.p99Micros.median(),
        relayed.p99Micros.median(),
        relayed.p99Micros.median() - local.p99Micros.median(),
        lost);
  }

  /// @return the number of lost queries
  private static long sampleLatency(BenchNode entry, List<String> origins, double seconds, Delay to)
      throws IOException, InterruptedException {
    try (var queries = PacedQueries.start(entry.home().dns(), origins, LATENCY_QPS)) {
      TimeUnit.NANOSECONDS.sleep((long) (seconds * 1e9));
      var outcome = queries.end().getFirst();
      to.p50Micros.add(outcome.p50Micros());
      to.p99Micros.add(outcome.p99Micros());
      return outcome.lost();
    }
  }
}
