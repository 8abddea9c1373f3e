package io.swarmdns.bench.routing;

import io.swarmdns.routing.pheromone.PheromoneRouter;
import io.swarmdns.routing.pheromone.RelayFailure;
import io.swarmdns.routing.pheromone.RouterConstants;
import java.util.random.RandomGenerator;

/// Adapts the production [PheromoneRouter] to the simulation.
final class PheromoneBalancer implements Balancer {
  private final PheromoneRouter router;

  PheromoneBalancer(Scenario scenario, RouterConstants constants, RandomGenerator random) {
    router = new PheromoneRouter(constants, random);
    router.setRelayCount(scenario.forwarders());
    for (int server = 0; server < scenario.servers(); server++) {
      router.add(scenario.workers(), 0);
    }
  }

  @Override
  public int choose(int[] candidates, int excluded, long nowNanos) {
    return router.choose(candidates, excluded, nowNanos);
  }

  @Override
  public void sent(int server, long nowNanos) {
    router.sent(server, nowNanos);
  }

  @Override
  public void answered(int server, long nowNanos, long roundTripNanos, SimulatedLoadReport report) {
    router.answered(
        server,
        nowNanos,
        roundTripNanos,
        report.heldNanos(),
        report.serviceNanos(),
        report.queue());
  }

  @Override
  public void failed(int server, long nowNanos, long roundTripNanos, RelayFailure reason) {
    router.failed(server, nowNanos, reason);
  }

  @Override
  public long hedgeAtNanos(int server, long sentNanos, long nowNanos) {
    return router.lateNanos(server, sentNanos, nowNanos);
  }

  @Override
  public boolean mayRetry() {
    return router.mayRetry();
  }

  @Override
  public int nextProbe(int[] candidates, long nowNanos) {
    return router.nextScout(nowNanos);
  }

  @Override
  public void probed(int server, long nowNanos, long roundTripNanos, SimulatedLoadReport report) {
    router.scouted(server, nowNanos, roundTripNanos, report.serviceNanos(), report.queue());
  }

  @Override
  public void probeFailed(int server, long nowNanos, RelayFailure reason) {
    router.scoutFailed(server, nowNanos, reason);
  }
}
