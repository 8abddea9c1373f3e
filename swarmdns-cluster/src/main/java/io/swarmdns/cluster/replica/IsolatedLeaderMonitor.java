package io.swarmdns.cluster.replica;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Transfers the leadership if the log works, but no majority of the voters reaches the peer port,
/// so that these nodes cannot forward changes to this leader. Used by one thread.
final class IsolatedLeaderMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(IsolatedLeaderMonitor.class);

  /// After a partition, gossip needs this long to find the other nodes again.
  static final Duration ISOLATION_MAX = Duration.ofSeconds(5);

  /// Ends the transfers if all nodes have the same problem.
  private static final int ATTEMPTS_MAX = 2;

  private final LongSupplier nanoTime;
  private final Runnable transfer;
  private long dueNanos;
  private int attempts;

  IsolatedLeaderMonitor(LongSupplier nanoTime, Runnable transfer) {
    this.nanoTime = nanoTime;
    this.transfer = transfer;
    dueNanos = nanoTime.getAsLong() + ISOLATION_MAX.toNanos();
  }

  /// @param isIsolated on the leader, whether no majority reaches its peer port; on another node,
  ///   whether that node reaches no leader's peer port
  void update(boolean isLeader, boolean isIsolated) {
    long now = nanoTime.getAsLong();

    if (!isIsolated) {
      attempts = 0;
    }
    if (!isIsolated || !isLeader) {
      dueNanos = now + ISOLATION_MAX.toNanos();
    } else if (now - dueNanos >= 0 && attempts < ATTEMPTS_MAX) {
      attempts++;
      dueNanos = now + ISOLATION_MAX.toNanos();
      LOG.warn(
          "giving up the leadership: no majority of the voters reaches the peer port of this node; check the firewall");
      transfer.run();
    }
  }
}
