package io.swarmdns.server.warning;

import io.swarmdns.cluster.status.NodeWarning;
import java.util.Optional;
import java.util.function.LongSupplier;

/// A time in which something happens to too many queries. It begins when two looks in a row see
/// that, and ends when several do not, so that a flood in bursts is one flood. Belongs to one
/// thread.
final class Surge {
  private static final int LOOKS_TO_BEGIN = 2;
  private static final int LOOKS_TO_END = 6;

  /// How many are too many: more than both.
  ///
  /// @param share of all queries
  record Limit(double perSecond, double share) {}

  private final LongSupplier counter;
  private final Limit limit;
  private final NodeWarning words;
  private long counted;
  private long total;
  private double peakPerSecond;
  private int highLooks;
  private int calmLooks;

  /// @param words what happens, without numbers
  Surge(LongSupplier counter, Limit limit, NodeWarning words) {
    this.counter = counter;
    this.limit = limit;
    this.words = words;
  }

  /// @param queries that have come since the last look
  /// @param seconds since then
  Optional<NodeWarning> look(long queries, double seconds) {
    long more = counter.getAsLong() - counted;
    counted += more;
    total += more;
    double perSecond = (double) more / seconds;
    peakPerSecond = Math.max(peakPerSecond, perSecond);
    if (perSecond > limit.perSecond() && (double) more > limit.share() * (double) queries) {
      highLooks++;
      calmLooks = 0;
    } else if (highLooks < LOOKS_TO_BEGIN || ++calmLooks == LOOKS_TO_END) {
      highLooks = 0;
      total = 0;
      peakPerSecond = 0;
    }
    if (highLooks < LOOKS_TO_BEGIN) {
      return Optional.empty();
    }
    var what =
        words.description()
            + ": "
            + total
            + " in all, up to "
            + Math.round(Math.ceil(peakPerSecond))
            + " a second";
    return Optional.of(new NodeWarning(words.kind(), what, words.advice()));
  }
}
