package io.swarmdns.bench.routing;

import io.swarmdns.routing.pheromone.RelayFailure;
import java.util.random.RandomGenerator;

/// An ideal balancer that no real router can match. The oracle knows every server's current speed
/// and queue, and the queries in transit to each server, and it detects crashes immediately. Its
/// results show how much room for improvement the other routers have.
final class OracleBalancer implements Balancer {
  /// The interval at which the oracle checks whether the server of an outstanding query has
  /// crashed.
  private static final long DETECTION_NANOS = 200_000;

  private final Scenario scenario;
  private final RandomGenerator random;
  private SimulatedServer[] servers = {};
  private double[] oneWayNanos = {};

  OracleBalancer(Scenario scenario, RandomGenerator random) {
    this.scenario = scenario;
    this.random = random;
  }

  @Override
  public void observeServers(SimulatedServer[] all, double[] away) {
    servers = all;
    oneWayNanos = away;
  }

  @Override
  public int choose(int[] candidates, int excluded, long nowNanos) {
    int best = NO_SERVER;
    double bestNanos = Double.POSITIVE_INFINITY;
    int start = random.nextInt(candidates.length);
    for (int i = 0; i < candidates.length; i++) {
      int server = candidates[(start + i) % candidates.length];
      double nanos = answerNanos(server);
      if (server != excluded && !servers[server].dead && nanos < bestNanos) {
        best = server;
        bestNanos = nanos;
      }
    }
    return best;
  }

  private double answerNanos(int index) {
    var server = servers[index];
    int before = server.meter.queue() + server.inbound;
    double turns = 1 + Math.max(0.0, before + 1 - scenario.workers()) / scenario.workers();
    return 2 * oneWayNanos[index] + turns * scenario.serviceMillis() * 1e6 / server.currentSpeed();
  }

  @Override
  public long hedgeAtNanos(int server, long sentNanos, long nowNanos) {
    return servers[server].dead ? nowNanos : nowNanos + DETECTION_NANOS;
  }

  @Override
  public void sent(int server, long nowNanos) {}

  @Override
  public void answered(
      int server, long nowNanos, long roundTripNanos, SimulatedLoadReport report) {}

  @Override
  public void failed(int server, long nowNanos, long roundTripNanos, RelayFailure reason) {}

  @Override
  public boolean mayRetry() {
    return true;
  }
}
