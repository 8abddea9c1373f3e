package io.swarmdns.bench.routing;

import io.swarmdns.gossip.route.RelayFailure;
import java.util.random.RandomGenerator;

/// What no router can be: it sees the speed and the queue of every server as they are now, and the
/// queries on their way there, and knows of a death at once. It shows what is left to gain.
final class OracleBalancer implements Balancer {
  /// Time after which it has noticed a death.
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
