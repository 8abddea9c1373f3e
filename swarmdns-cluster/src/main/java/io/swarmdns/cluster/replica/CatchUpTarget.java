package io.swarmdns.cluster.replica;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Decides whether this node has caught up with a log that keeps growing. Under a continuous stream
/// of edits, a follower may never have the newest one. It has therefore also caught up when it
/// reaches an index that was the newest a moment ago. Thread-safe.
final class CatchUpTarget {
  /// An older target is replaced, because the log may have grown far beyond it.
  static final Duration AGE_MAX = Duration.ofSeconds(1);

  private static final long NONE = Long.MAX_VALUE;

  private final LongSupplier clock;
  private long targetIndex = NONE;
  private long targetNanos;

  /// @param clock a monotonic clock, in nanoseconds
  CatchUpTarget(LongSupplier clock) {
    this.clock = clock;
  }

  /// Returns whether this node has just reached a target. Call this a few times a second.
  ///
  /// @param newestIndex the newest index that is known to be committed
  synchronized boolean isReached(long appliedIndex, long newestIndex) {
    long now = clock.getAsLong();
    if (now - targetNanos > AGE_MAX.toNanos()) {
      targetIndex = NONE;
    }
    if (appliedIndex >= Math.min(targetIndex, newestIndex)) {
      targetIndex = NONE;
      return true;
    }
    if (targetIndex == NONE) {
      targetIndex = newestIndex;
      targetNanos = now;
    }
    return false;
  }
}
