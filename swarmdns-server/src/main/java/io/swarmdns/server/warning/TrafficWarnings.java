package io.swarmdns.server.warning;

import io.swarmdns.cluster.status.NodeWarning;
import io.swarmdns.server.observe.EngineCounters;
import io.swarmdns.server.observe.FrontendMetrics;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.QueryEvent;
import io.swarmdns.zone.name.Rcode;
import java.time.Duration;
import java.util.List;

/// Floods, and queries that fail, with about the limits of config/alerts.yaml. Belongs to one
/// thread.
public final class TrafficWarnings {
  private static final String BUSIEST_HINT =
      "/busiest at its metrics address names zones and clients";

  private static final Duration SLOW = Duration.ofMillis(50);

  private final EngineCounters engines;
  private final List<SurgeDetector> surges;
  private long queries;
  private long checkedNanos = System.nanoTime();

  public TrafficWarnings(EngineCounters engines, FrontendMetrics frontends) {
    this.engines = engines;
    surges =
        List.of(
            new SurgeDetector(
                () -> engines.sum(each -> each.withRcode(Rcode.SERVFAIL)),
                new SurgeDetector.Threshold(0, 0.01),
                new NodeWarning(
                    "servfail",
                    "queries are answered with SERVFAIL",
                    "Zones have expired, or no node that holds them answers: swarmctl status, swarmctl group list")),
            new SurgeDetector(
                () -> frontends.sum(each -> each.value(Counter.UDP_RECEIVE_FULL)),
                new SurgeDetector.Threshold(1, 0),
                new NodeWarning(
                    "overload",
                    "queries are lost, because they come faster than they are read",
                    "Give the node more processor time, or filter a flood before it; "
                        + BUSIEST_HINT)),
            new SurgeDetector(
                () -> frontends.sum(each -> each.waitedLongerThan(SLOW)),
                new SurgeDetector.Threshold(0, 0.1),
                new NodeWarning(
                    "slow",
                    "queries wait longer than " + SLOW.toMillis() + " ms",
                    "The node lacks processor time: see what else runs there, and limits of its container")),
            new SurgeDetector(
                () ->
                    engines.sum(each ->
                        each.timesOf(QueryEvent.DROPPED_RATE_LIMITED)
                            + each.timesOf(QueryEvent.SLIPPED_RATE_LIMITED)),
                new SurgeDetector.Threshold(30, 0),
                new NodeWarning(
                    "flood",
                    "a flood of queries meets the rate limit",
                    "A resolver of yours belongs into rate-limit.exempt; " + BUSIEST_HINT)),
            new SurgeDetector(
                () -> engines.sum(each -> each.timesOf(QueryEvent.DROPPED_MALFORMED)),
                new SurgeDetector.Threshold(1_000, 0),
                new NodeWarning(
                    "garbage",
                    "a flood of packets that are no queries is dropped",
                    "Filter it before the node if answers suffer; " + BUSIEST_HINT)),
            new SurgeDetector(
                () -> engines.sum(each -> each.withRcode(Rcode.REFUSED)),
                new SurgeDetector.Threshold(10, 0.25),
                new NodeWarning(
                    "refused",
                    "queries are answered with REFUSED",
                    "A zone that is delegated here may be missing; " + BUSIEST_HINT)));
  }

  /// To be called every few seconds.
  public List<NodeWarning> check() {
    long more = engines.queries() - queries;
    long nanos = System.nanoTime() - checkedNanos;
    queries += more;
    checkedNanos += nanos;
    return surges.stream()
        .flatMap(surge -> surge.check(more, (double) nanos / 1e9).stream())
        .toList();
  }
}
