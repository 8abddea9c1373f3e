package io.swarmdns.cluster.status;

import io.swarmdns.routing.relay.PeerPheromone;
import io.swarmdns.routing.relay.RelayCounters;
import io.swarmdns.routing.relay.RelayServiceCounters;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// Exports the metrics of query relaying between nodes, including the pheromone weights.
///
/// @param counters supplies the current counters of both ends of the relay
public record RelayMetrics(Supplier<Counters> counters) implements MetricSource {
  /// The counters of both ends of the relay.
  ///
  /// @param relayed counts the queries that this node relayed to other nodes
  /// @param hosted counts the queries that other nodes relayed to this node
  /// @param pheromones the pheromone weight of each peer
  public record Counters(
      RelayCounters relayed, RelayServiceCounters hosted, List<PeerPheromone> pheromones) {
    public Counters {
      pheromones = List.copyOf(pheromones);
    }
  }

  @Override
  public void collect(MetricSamples samples) {
    var ends = counters.get();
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

      samples.add(Metric.TRAIL_DELAY, (long) pheromone.expectedMicros(), pheromone.name());
      samples.addSeconds(
          Metric.TRAIL_DELAY_SECONDS,
          Duration.ofNanos((long) (pheromone.expectedMicros() * 1e3)),
          pheromone.name());
      samples.add(Metric.TRAIL_OUTSTANDING, pheromone.outstanding(), pheromone.name());
      samples.add(
          Metric.TRAIL_OPEN,
          !pheromone.connected() || pheromone.ejected() || pheromone.draining() ? 0 : 1,
          pheromone.name());
    }
  }
}
