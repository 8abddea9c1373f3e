package io.swarmdns.cluster.node;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Transfers the leadership if the log works, but gossip reaches no majority of the voters. The
/// peer port is then probably blocked, so the other nodes cannot forward changes to this leader.
/// Used by one thread.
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

  /// @param voters the number of voters
  /// @param aliveVoters the number of voters that gossip reports as alive, including this node
  void update(boolean isLeader, long voters, long aliveVoters) {
    long now = nanoTime.getAsLong();
    boolean isIsolated = voters > 2 && aliveVoters <= voters / 2;
    if (!isIsolated) {
      attempts = 0;
    }
    if (!isIsolated || !isLeader) {
      dueNanos = now + ISOLATION_MAX.toNanos();
    } else if (now - dueNanos >= 0 && attempts < ATTEMPTS_MAX) {
      attempts++;
      dueNanos = now + ISOLATION_MAX.toNanos();
      LOG.warn(
          "giving up the leadership: gossip reaches no majority of the voters; check the firewall for the peer port");
      transfer.run();
    }
  }
}
