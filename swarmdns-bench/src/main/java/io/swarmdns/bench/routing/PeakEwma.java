package io.swarmdns.bench.routing;

import io.swarmdns.routing.pheromone.RelayFailure;
import java.util.random.RandomGenerator;

/// Finagle's peak EWMA load balancer. It picks two random servers and chooses the one with the
/// lower product of round-trip time and outstanding queries. The round-trip time is a moving
/// average over 10 s that rises immediately to any higher sample. As in Finagle, the duration of a
/// failed query counts as a round-trip sample.
final class PeakEwma extends BaselineBalancer {
  private static final double DECAY_NANOS = 10e9;

  /// The load assigned to a server that has outstanding queries but no round-trip sample yet.
  private static final double PENALTY = 0x1p47;

  private final double[] costNanos;
  private final long[] observedNanos;

  PeakEwma(int servers, RandomGenerator random) {
    super(servers, random);
    costNanos = new double[servers];
    observedNanos = new long[servers];
  }

  @Override
  int pick(int[] from, int count, long nowNanos) {
    int one = random.nextInt(count);
    int other = another(one, count);
    return load(from[one], nowNanos) <= load(from[other], nowNanos) ? from[one] : from[other];
  }

  private double load(int server, long nowNanos) {
    observe(server, nowNanos, 0);
    int pending = outstanding[server];
    return costNanos[server] == 0 && pending != 0
        ? PENALTY + pending
        : costNanos[server] * (pending + 1);
  }

  private void observe(int server, long nowNanos, long roundTripNanos) {
    double cost = costNanos[server];
    double weight = Math.exp((observedNanos[server] - nowNanos) / DECAY_NANOS);
    costNanos[server] =
        roundTripNanos > cost
            ? (double) roundTripNanos
            : cost * weight + roundTripNanos * (1 - weight);
    observedNanos[server] = nowNanos;
  }

  @Override
  public void answered(int server, long nowNanos, long roundTripNanos, SimulatedLoadReport report) {
    super.answered(server, nowNanos, roundTripNanos, report);
    observe(server, nowNanos, roundTripNanos);
  }

  @Override
  public void failed(int server, long nowNanos, long roundTripNanos, RelayFailure reason) {
    super.failed(server, nowNanos, roundTripNanos, reason);
    observe(server, nowNanos, roundTripNanos);
  }
}
