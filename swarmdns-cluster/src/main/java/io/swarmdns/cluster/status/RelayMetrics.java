package io.swarmdns.cluster.status;

import io.swarmdns.gossip.relay.PeerPheromone;
import io.swarmdns.gossip.relay.RelayCounters;
import io.swarmdns.gossip.relay.RelayServiceCounters;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Shows the queries between nodes, and the trails that they follow; nothing on a node that relays
/// none.
///
/// @param counters both ends as they are
public record RelayMetrics(Supplier<Optional<Counters>> counters) implements MetricSource {
  /// What both ends of relaying have counted.
  ///
  /// @param relayed this node's clients' queries
  /// @param hosted other nodes' clients' queries
  /// @param pheromones to each peer
  public record Counters(
      RelayCounters relayed, RelayServiceCounters hosted, List<PeerPheromone> pheromones) {
    public Counters {
      pheromones = List.copyOf(pheromones);
    }
  }

  @Override
  public void collect(MetricSamples samples) {
    counters.get().ifPresent(ends -> collect(samples, ends));
  }

  private static void collect(MetricSamples samples, Counters ends) {
    var relayed = ends.relayed();
    samples.add(Metric.RELAY_QUERIES, relayed.answered().sum(), "answered");
    samples.add(Metric.RELAY_QUERIES, relayed.retried().sum(), "retried");
    samples.add(Metric.RELAY_QUERIES, relayed.failed().sum(), "failed");
    samples.add(Metric.RELAY_QUERIES, relayed.refused().sum(), "refused");
    samples.add(Metric.RELAY_QUERIES, relayed.lateAnswers().sum(), "late");
    samples.add(Metric.RELAY_QUERIES, relayed.wrongAnswers().sum(), "wrong");
    var hosted = ends.hosted();
    samples.add(Metric.RELAY_HOSTED, hosted.answered().sum(), "answered");
    samples.add(Metric.RELAY_HOSTED, hosted.notHere().sum(), "not_here");
    samples.add(Metric.RELAY_HOSTED, hosted.overloaded().sum(), "overloaded");
    samples.add(Metric.RELAY_HOSTED, hosted.failed().sum(), "failed");
    for (var pheromone : ends.pheromones()) {
      if (pheromone.connected()) {
        samples.add(Metric.TRAIL_DELAY, (long) pheromone.expectedMicros(), pheromone.name());
        samples.addSeconds(
            Metric.TRAIL_DELAY_SECONDS,
            Duration.ofNanos((long) (pheromone.expectedMicros() * 1e3)),
            pheromone.name());
        samples.add(Metric.TRAIL_OUTSTANDING, pheromone.outstanding(), pheromone.name());
        samples.add(
            Metric.TRAIL_OPEN,
            pheromone.ejected() || pheromone.draining() ? 0 : 1,
            pheromone.name());
      }
    }
  }
}
