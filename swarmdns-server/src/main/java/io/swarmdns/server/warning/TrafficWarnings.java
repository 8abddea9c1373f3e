package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.server.metrics.EngineCounters;
import io.swarmdns.server.metrics.FrontendMetrics;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.zone.answer.QueryEvent;
import io.swarmdns.zone.name.Rcode;
import java.time.Duration;
import java.util.List;

/// Warns about query floods and failing queries, with roughly the thresholds of config/alerts.yaml.
/// Not thread-safe.
public final class TrafficWarnings {
  private static final String BUSIEST_HINT =
      "/busiest on the node's metrics address lists the top zones and clients";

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
                new Problem(ProblemKind.SERVFAIL, "queries are answered with SERVFAIL")),
            new SurgeDetector(
                () -> frontends.sum(each -> each.value(Counter.UDP_RECEIVE_FULL)),
                new SurgeDetector.Threshold(1, 0),
                new Problem(
                    ProblemKind.OVERLOAD,
                    "UDP queries are being dropped because they arrive faster than the node can read them",
                    "Give the node more processor time, or filter the flood upstream; "
                        + BUSIEST_HINT)),
            new SurgeDetector(
                () -> frontends.sum(each -> each.waitedLongerThan(SLOW)),
                new SurgeDetector.Threshold(0, 0.1),
                new Problem(
                    ProblemKind.SLOW,
                    "queries wait longer than " + SLOW.toMillis() + " ms for a response")),
            new SurgeDetector(
                () ->
                    engines.sum(each ->
                        each.timesOf(QueryEvent.DROPPED_RATE_LIMITED)
                            + each.timesOf(QueryEvent.SLIPPED_RATE_LIMITED)
                            + each.timesOf(QueryEvent.HANDSHAKE_RATE_LIMITED)),
                new SurgeDetector.Threshold(30, 0),
                new Problem(
                    ProblemKind.FLOOD,
                    "response rate limiting is dropping or truncating many responses, or refusing handshakes",
                    "If your own resolvers are affected, add them to rate-limit.exempt; "
                        + BUSIEST_HINT)),
            new SurgeDetector(
                () -> engines.sum(each -> each.timesOf(QueryEvent.DROPPED_MALFORMED)),
                new SurgeDetector.Threshold(1_000, 0),
                new Problem(
                    ProblemKind.GARBAGE,
                    "many packets are being dropped because they are not valid DNS queries",
                    "If this slows down responses, filter the packets upstream; " + BUSIEST_HINT)),
            new SurgeDetector(
                () -> engines.sum(each -> each.withRcode(Rcode.REFUSED)),
                new SurgeDetector.Threshold(10, 0.25),
                new Problem(
                    ProblemKind.REFUSED,
                    "queries are answered with REFUSED",
                    "A zone that is delegated to this server may be missing; " + BUSIEST_HINT)));
  }

  /// Returns the current warnings. Call this every few seconds.
  public List<Problem> check() {
    long more = engines.queries() - queries;
    long nanos = System.nanoTime() - checkedNanos;
    queries += more;
    checkedNanos += nanos;
    return surges.stream()
        .flatMap(surge -> surge.check(more, (double) nanos / 1e9).stream())
        .toList();
  }
}
