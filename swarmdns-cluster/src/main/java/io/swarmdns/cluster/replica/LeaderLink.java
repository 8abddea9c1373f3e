package io.swarmdns.cluster.replica;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Detects that the leader's heartbeats arrive, but its peer port is unreachable. Forwarded changes
/// and progress reports need that port. Gossip misses such a fault, because it also probes through
/// other nodes. Thread-safe, but one thread calls [#update].
final class LeaderLink {
  /// The time allowed for connecting to a new leader.
  static final Duration CONNECT_MAX = Duration.ofSeconds(3);

  private final LongSupplier nanoTime;
  private long workedNanos;
  private volatile boolean isBroken;

  LeaderLink(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    workedNanos = nanoTime.getAsLong();
  }

  /// @param follows whether this node has contact with a leader other than itself
  /// @param isConnected whether that leader has responded on its peer port
  void update(boolean follows, boolean isConnected) {
    long now = nanoTime.getAsLong();
    if (!follows || isConnected) {
      workedNanos = now;
    }
    isBroken = now - workedNanos > CONNECT_MAX.toNanos();
  }

  boolean isBroken() {
    return isBroken;
  }
}
