package io.swarmdns.server.warning;

import io.swarmdns.cluster.status.NodeWarning;
import java.util.Optional;
import java.util.function.LongSupplier;

/// A time in which something happens to too many queries. It begins when two looks in a row see
/// that, and ends when several do not, so that a flood in bursts is one flood. Belongs to one
/// thread.
final class SurgeDetector {
  private static final int CHECKS_TO_RAISE = 2;
  private static final int CHECKS_TO_CLEAR = 6;

  /// How many are too many: more than both.
  ///
  /// @param share of all queries
  record Threshold(double perSecond, double share) {}

  private final LongSupplier counter;
  private final Threshold limit;
  private final NodeWarning template;
  private long counted;
  private long total;
  private double peakPerSecond;
  private int highChecks;
  private int lowChecks;

  /// @param template what happens, without numbers
  SurgeDetector(LongSupplier counter, Threshold limit, NodeWarning template) {
    this.counter = counter;
    this.limit = limit;
    this.template = template;
  }

  /// @param queries that have come since the last look
  /// @param seconds since then
  Optional<NodeWarning> check(long queries, double seconds) {
    long more = counter.getAsLong() - counted;
    counted += more;
    total += more;
    double perSecond = (double) more / seconds;
    peakPerSecond = Math.max(peakPerSecond, perSecond);
    if (perSecond > limit.perSecond() && (double) more > limit.share() * (double) queries) {
      highChecks++;
      lowChecks = 0;
    } else if (highChecks < CHECKS_TO_RAISE || ++lowChecks == CHECKS_TO_CLEAR) {
      highChecks = 0;
      total = 0;
      peakPerSecond = 0;
    }
    if (highChecks < CHECKS_TO_RAISE) {
      return Optional.empty();
    }
    var what =
        template.description()
            + ": "
            + total
            + " in all, up to "
            + Math.round(Math.ceil(peakPerSecond))
            + " a second";
    return Optional.of(new NodeWarning(template.kind(), what, template.advice()));
  }
}
