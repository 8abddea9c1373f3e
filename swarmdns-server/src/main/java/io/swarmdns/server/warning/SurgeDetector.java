package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Detects surges: periods in which an event, such as a SERVFAIL response, affects too many
/// queries. A surge starts after two consecutive checks above the threshold. The surge ends only
/// after six consecutive checks below the threshold, so that a flood that comes in bursts counts as
/// one surge. Not thread-safe.
final class SurgeDetector {
  private static final int CHECKS_TO_RAISE = 2;
  private static final int CHECKS_TO_CLEAR = 6;

  /// The threshold of a surge. Both limits must be exceeded.
  ///
  /// @param perSecond events per second
  /// @param share events as a fraction of all queries
  record Threshold(double perSecond, double share) {}

  private final LongSupplier counter;
  private final Threshold limit;
  private final Problem template;
  private long counted;
  private long total;
  private double peakPerSecond;
  private int highChecks;
  private int lowChecks;

  /// @param template the warning to report; the event counts are appended to its message
  SurgeDetector(LongSupplier counter, Threshold limit, Problem template) {
    this.counter = counter;
    this.limit = limit;
    this.template = template;
  }

  /// Returns the warning if a surge is in progress.
  ///
  /// @param queries the number of queries since the last check
  /// @param seconds the time since the last check
  Optional<Problem> check(long queries, double seconds) {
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
        template.message()
            + ": "
            + total
            + " in total, up to "
            + Math.round(Math.ceil(peakPerSecond))
            + " per second";
    return Optional.of(template.withMessage(what));
  }
}
