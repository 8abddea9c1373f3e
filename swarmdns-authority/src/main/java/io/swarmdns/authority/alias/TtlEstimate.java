package io.swarmdns.authority.alias;

import java.util.ArrayDeque;
import java.util.Collections;

/// Estimates a target's original TTL from the remaining TTLs that caching resolvers report, so that
/// a countdown causes no commits. Not thread-safe.
final class TtlEstimate {
  /// Among resolvers with separate caches, five low values in a row are unlikely by chance.
  private static final int PEAKS = 5;

  /// The latest values that did not continue a countdown.
  private final ArrayDeque<Integer> peaks = new ArrayDeque<>();

  private int previous;
  private int estimate;

  /// Returns the new estimate. It rises at once, and falls when the recent peaks agree or are all
  /// much lower.
  int add(int remainingSeconds) {
    if (remainingSeconds >= previous) {
      peaks.addLast(remainingSeconds);
    }
    if (peaks.size() == PEAKS) {
      int highest = Collections.max(peaks);
      if (highest == Collections.min(peaks) || highest <= estimate / 2) {
        estimate = highest;
      }
      peaks.removeFirst();
    }
    previous = remainingSeconds;
    estimate = Math.max(estimate, remainingSeconds);
    return estimate;
  }
}
