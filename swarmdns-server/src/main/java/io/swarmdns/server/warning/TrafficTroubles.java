package io.swarmdns.server.warning;

import io.swarmdns.cluster.status.NodeWarning;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.server.observe.EngineCounters;
import io.swarmdns.server.observe.FrontendMetrics;
import io.swarmdns.zone.answer.QueryEvent;
import io.swarmdns.zone.name.Rcode;
import java.time.Duration;
import java.util.List;

/// Floods, and queries that fail, with about the limits of config/alerts.yaml. Belongs to one
/// thread.
public final class TrafficTroubles {
  private static final String BUSIEST = "/busiest at its metrics address names zones and clients";

  private static final Duration SLOW = Duration.ofMillis(50);

  private final EngineCounters engines;
  private final List<Surge> surges;
  private long queries;
  private long lookedNanos = System.nanoTime();

  public TrafficTroubles(EngineCounters engines, FrontendMetrics frontends) {
    this.engines = engines;
    surges =
        List.of(
            new Surge(
                () -> engines.sum(each -> each.withRcode(Rcode.SERVFAIL)),
                new Surge.Limit(0, 0.01),
                new NodeWarning(
                    "servfail",
                    "queries are answered with SERVFAIL",
                    "Zones have expired, or no node that holds them answers: swarmctl status, swarmctl group list")),
            new Surge(
                () -> frontends.sum(each -> each.value(Counter.UDP_RECEIVE_FULL)),
                new Surge.Limit(1, 0),
                new NodeWarning(
                    "overload",
                    "queries are lost, because they come faster than they are read",
                    "Give the node more processor time, or filter a flood before it; " + BUSIEST)),
            new Surge(
                () -> frontends.sum(each -> each.waitedLongerThan(SLOW)),
                new Surge.Limit(0, 0.1),
                new NodeWarning(
                    "slow",
                    "queries wait longer than " + SLOW.toMillis() + " ms",
                    "The node lacks processor time: see what else runs there, and limits of its container")),
            new Surge(
                () ->
                    engines.sum(each ->
                        each.timesOf(QueryEvent.DROPPED_RATE_LIMITED)
                            + each.timesOf(QueryEvent.SLIPPED_RATE_LIMITED)),
                new Surge.Limit(30, 0),
                new NodeWarning(
                    "flood",
                    "a flood of queries meets the rate limit",
                    "A resolver of yours belongs into rate-limit.exempt; " + BUSIEST)),
            new Surge(
                () -> engines.sum(each -> each.timesOf(QueryEvent.DROPPED_MALFORMED)),
                new Surge.Limit(1_000, 0),
                new NodeWarning(
                    "garbage",
                    "a flood of packets that are no queries is dropped",
                    "Filter it before the node if answers suffer; " + BUSIEST)),
            new Surge(
                () -> engines.sum(each -> each.withRcode(Rcode.REFUSED)),
                new Surge.Limit(10, 0.25),
                new NodeWarning(
                    "refused",
                    "queries are answered with REFUSED",
                    "A zone that is delegated here may be missing; " + BUSIEST)));
  }

  /// To be called every few seconds.
  public List<NodeWarning> look() {
    long more = engines.queries() - queries;
    long nanos = System.nanoTime() - lookedNanos;
    queries += more;
    lookedNanos += nanos;
    return surges.stream()
        .flatMap(surge -> surge.look(more, (double) nanos / 1e9).stream())
        .toList();
  }
}
