package io.swarmdns.backup.archive;

import io.swarmdns.system.NodeClock;

/// Finds the end of the state at a time, in a history whose dates can be wrong. The state normally
/// ends before the first later date. If the clock was then set back, and came closer to the limit,
/// that date was wrong. Not thread-safe.
public final class TimeLimit {
  /// The clocks of two leaders can differ by this much without either being wrong.
  private static final long SKEW_MAX_MILLIS = NodeClock.SKEW_MAX.toMillis();

  private final long limitMillis;
  private long closestMillis = Long.MIN_VALUE;
  private long previousMillis;
  private long firstExcludedMillis;
  private boolean isPast;
  private boolean wasSetBack;
  private boolean isAmbiguous;

  public TimeLimit(long limitMillis) {
    this.limitMillis = limitMillis;
  }

  /// Takes the next date in log order, and returns whether the state includes it, with all its
  /// predecessors.
  public boolean includes(long millis) {
    wasSetBack |= isPast && millis < previousMillis - SKEW_MAX_MILLIS;
    if (isPast) {
      isAmbiguous |= millis < firstExcludedMillis - SKEW_MAX_MILLIS;
    } else if (millis > limitMillis) {
      firstExcludedMillis = millis;
      isAmbiguous |= previousMillis + SKEW_MAX_MILLIS < closestMillis;
    }
    previousMillis = millis;
    if (millis > limitMillis) {
      isPast = true;
      wasSetBack = false;
      return false;
    }
    isAmbiguous |= wasSetBack;
    if (!isPast || (wasSetBack && millis >= closestMillis)) {
      isPast = false;
      closestMillis = Math.max(closestMillis, millis);
    }
    return !isPast;
  }

  /// Returns whether the clock has passed the limit more than once, or was wrong next to the limit.
  public boolean isAmbiguous() {
    return isAmbiguous;
  }
}
