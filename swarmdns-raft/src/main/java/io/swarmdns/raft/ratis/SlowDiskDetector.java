package io.swarmdns.raft.ratis;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/// Detects a leader whose own disk delays the commits. Ratis commits an entry only after the leader
/// has synced it, but sends heartbeats regardless, so the followers would never start an election.
///
/// The detector times one entry after another, and compares the leader with a majority of
/// followers. The leader therefore stays if all disks are slow, or if the other voters could not
/// commit without it. Thread-safe.
final class SlowDiskDetector {
  /// A sync is slow if it takes at least this long, and [#SLOW_FACTOR] times as long as on the
  /// followers.
  private static final long SLOW_NANOS = Duration.ofMillis(400).toNanos();

  private static final int SLOW_FACTOR = 4;

  /// A sync is also slow if it lasts this much longer than on the followers, whose time may include
  /// an outage.
  private static final long LAG_MAX_NANOS = Duration.ofSeconds(6).toNanos();

  /// The leader steps down when consecutive slow syncs have taken this long.
  private static final long STEP_DOWN_NANOS = Duration.ofSeconds(3).toNanos();

  /// Heartbeats are more frequent than this, so a longer gap between samples is a pause of the
  /// process.
  private static final long SAMPLE_GAP_MAX_NANOS = Duration.ofSeconds(1).toNanos();

  private final LongSupplier nanoTime;
  private long term = -1;
  private long index;
  private long sampledNanos;
  private long leaderNanos;
  private long followersNanos;
  private boolean haveFollowersSynced;
  private long earlierSlowNanos;
  private volatile OptionalLong stepDownNanos = OptionalLong.empty();

  SlowDiskDetector(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// Samples the leader's log. Must be called whenever a request is sent or a response arrives.
  ///
  /// @param followersSynced tests whether followers that form a majority have synced an index
  /// @return whether the leader must step down
  synchronized boolean sample(
      long currentTerm, long lastIndex, long syncedIndex, LongPredicate followersSynced) {
    long now = nanoTime.getAsLong();
    long elapsedNanos = Math.min(now - sampledNanos, SAMPLE_GAP_MAX_NANOS);
    sampledNanos = now;
    if (currentTerm != term) {
      term = currentTerm;
      startTiming(lastIndex, 0);
    } else if (syncedIndex < index) {
      leaderNanos += elapsedNanos;
      if (!haveFollowersSynced) {
        followersNanos = leaderNanos;
        haveFollowersSynced = followersSynced.test(index);
      }
    } else if (lastIndex > index) {
      startTiming(lastIndex, isSlow() ? earlierSlowNanos + leaderNanos : 0);
    }
    if (!isSlow() || earlierSlowNanos + leaderNanos < STEP_DOWN_NANOS) {
      return false;
    }
    stepDownNanos = OptionalLong.of(now);
    startTiming(lastIndex, 0);
    return true;
  }

  private void startTiming(long nextIndex, long slowNanos) {
    index = nextIndex;
    earlierSlowNanos = slowNanos;
    leaderNanos = 0;
    followersNanos = 0;
    haveFollowersSynced = false;
  }

  private boolean isSlow() {
    return leaderNanos
        >= Math.clamp(SLOW_FACTOR * followersNanos, SLOW_NANOS, followersNanos + LAG_MAX_NANOS);
  }

  /// Returns whether [#sample] has recently required this node to step down.
  boolean hasSteppedDownWithin(Duration period) {
    var last = stepDownNanos;
    return last.isPresent() && nanoTime.getAsLong() - last.getAsLong() < period.toNanos();
  }
}
