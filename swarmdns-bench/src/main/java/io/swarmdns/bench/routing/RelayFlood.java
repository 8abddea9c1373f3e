package io.swarmdns.bench.routing;

import io.swarmdns.bench.Measurements;
import io.swarmdns.bench.cluster.BenchCluster;
import io.swarmdns.bench.cluster.BenchNode;
import io.swarmdns.bench.cluster.ExternalCommand;
import io.swarmdns.bench.cluster.PacedQueries;
import io.swarmdns.bench.cluster.PlacedZones;
import io.swarmdns.bench.load.LoadGenerator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;

/// Floods one node with queries for zones that only other nodes hold, from unverified source
/// addresses, and measures the effect on the clients of the other nodes. The flooded node and the
/// load generator use the second core. All other nodes and their clients share the first core.
///
/// @param home the directory for the flood's query file
record RelayFlood(LoadGenerator generator, BenchCluster cluster, PlacedZones zones, Path home) {
  private static final double FLOOD_PER_SECOND = 200_000;
  private static final int CLIENTS_PER_SECOND = 500;
  private static final int TURNS = 5;
  private static final String FIRST_CORE = "0";
  private static final String SECOND_CORE = "1";

  void measure(double seconds) throws IOException, InterruptedException {
    var flooded = cluster.node(cluster.nodes().size() - 1);
    var others = cluster.nodes().subList(0, cluster.nodes().size() - 1);
    flooded.pin(SECOND_CORE);
    for (BenchNode node : others) {
      node.pin(FIRST_CORE);
    }
    ExternalCommand.pin(ProcessHandle.current().pid(), FIRST_CORE);
    Path queries = PlacedZones.writeQueries(zones.at(flooded, false), home.resolve("flood"));
    flood(flooded, queries, seconds); // warms up the JIT compiler
    var streams = new ArrayList<PacedQueries>();
    double sent = 0;
    for (BenchNode node : others) {
      streams.add(PacedQueries.start(node.home().dns(), zones.at(node, true), CLIENTS_PER_SECOND));
    }
    for (int turn = 0; turn < TURNS; turn++) {
      TimeUnit.NANOSECONDS.sleep((long) (seconds * 1e9));
      streams.forEach(PacedQueries::nextPhase);
      sent += flood(flooded, queries, seconds).sent();
      streams.forEach(PacedQueries::nextPhase);
    }
    report(streams, sent / (TURNS * seconds));
    ExternalCommand.pin(ProcessHandle.current().pid(), FIRST_CORE + "," + SECOND_CORE);
  }

  private LoadGenerator.Outcome flood(BenchNode node, Path queries, double seconds)
      throws IOException, InterruptedException {
    return generator.flood(node.home().dns(), queries, seconds, FLOOD_PER_SECOND);
  }

  private static void report(ArrayList<PacedQueries> streams, double sentPerSecond)
      throws InterruptedException {
    var phases = PacedQueries.endAll(streams);
    var quiet = new Measurements();
    var flooded = new Measurements();
    long lost = 0;
    for (int i = 0; i < 2 * TURNS; i++) {
      (i % 2 == 0 ? quiet : flooded).add(phases.get(i).p99Micros());
      lost += phases.get(i).lost();
    }
    System.out.printf(
        "RESULT relay case=flood flood_qps=%.0f others_p99_us=%.0f others_p99_before_us=%.0f"
            + " p99_ratio=%.3f lost=%d%n",
        sentPerSecond, flooded.median(), quiet.median(), flooded.median() / quiet.median(), lost);
  }
}
