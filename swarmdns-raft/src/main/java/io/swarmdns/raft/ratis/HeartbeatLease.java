package io.swarmdns.raft.ratis;

import io.swarmdns.proto.IdleLog;
import java.time.Duration;

/// The permission to send [SharedHeartbeats] on behalf of one idle [Replicator].
///
/// The replicator renews the lease with an ordinary heartbeat, which passes through the threads and
/// locks of the log on both nodes. If the log hangs, the lease expires and the election timeout
/// applies. Thread-safe.
final class HeartbeatLease {
  /// A multiple of all heartbeat intervals, so that renewals coincide with shared heartbeats.
  static final long RENEWAL_NANOS = Duration.ofMillis(4_800).toNanos();

  private static final long GRACE_NANOS = Duration.ofSeconds(1).toNanos();

  private final IdleLog log;
  private final Replicator replicator;
  private final PeerAccess access;
  private volatile long renewedNanos = System.nanoTime();
  private volatile boolean isAcknowledged;
  private volatile boolean hasEnded;

  HeartbeatLease(IdleLog log, Replicator replicator, PeerAccess access) {
    this.log = log;
    this.replicator = replicator;
    this.access = access;
  }

  IdleLog log() {
    return log;
  }

  void renew(long nowNanos) {
    renewedNanos = nowNanos;
  }

  boolean isValid(long nowNanos) {
    return !hasEnded
        && nowNanos - renewedNanos < RENEWAL_NANOS + GRACE_NANOS
        && replicator.isRunning()
        && !access.isSuspended();
  }

  /// Returns whether shared heartbeats reach the follower, so that the replicator need not send
  /// any.
  boolean isActive() {
    return isAcknowledged && !hasEnded;
  }

  void acknowledge() {
    isAcknowledged = true;
    replicator.getFollower().updateLastRpcResponseTime();
  }

  /// Makes the replicator send its own heartbeats until the next acknowledgement.
  void suspend() {
    if (isAcknowledged) {
      isAcknowledged = false;
      replicator.run();
    }
  }

  void end() {
    hasEnded = true;
    suspend();
  }
}
