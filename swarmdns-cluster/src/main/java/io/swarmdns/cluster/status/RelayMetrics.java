package io.swarmdns.cluster.status;

import io.swarmdns.gossip.relay.HostCounters;
import io.swarmdns.gossip.relay.PeerTrail;
import io.swarmdns.gossip.relay.RelayCounters;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Shows the queries between nodes, and the trails that they follow; nothing on a node that relays
/// none.
///
/// @param now both ends as they are
public record RelayMetrics(Supplier<Optional<Ends>> now) implements MetricSource {
  /// What both ends of relaying have counted.
  ///
  /// @param relayed this node's clients' queries
  /// @param hosted other nodes' clients' queries
  /// @param trails to each peer
  public record Ends(RelayCounters relayed, HostCounters hosted, List<PeerTrail> trails) {
    public Ends {
      trails = List.copyOf(trails);
    }
  }

  @Override
  public void collect(Samples samples) {
    now.get().ifPresent(ends -> collect(samples, ends));
  }

  private static void collect(Samples samples, Ends ends) {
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
    for (var trail : ends.trails()) {
      if (trail.connected()) {
        samples.add(Metric.TRAIL_DELAY, (long) trail.expectedMicros(), trail.name());
        samples.addSeconds(
            Metric.TRAIL_DELAY_SECONDS,
            Duration.ofNanos((long) (trail.expectedMicros() * 1e3)),
            trail.name());
        samples.add(Metric.TRAIL_OUTSTANDING, trail.outstanding(), trail.name());
        samples.add(Metric.TRAIL_OPEN, trail.ejected() || trail.draining() ? 0 : 1, trail.name());
      }
    }
  }
}
