package io.swarmdns.cluster.replica;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.raft.log.LogStatus;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Withdraws a leader that lacks committed entries of most voters.
///
/// After a disk rollback, the node with the abandoned history can win an election, because Raft
/// compares only the last term and index. The other voters keep their logs, and may reject its
/// entries, so that it cannot even transfer its leadership. The leader therefore suspends its log
/// until they have elected another, and then resynchronizes as a follower. Thread-safe.

public final class LeaderConflicts {
  /// Long enough for an election between regions.
  static final Duration WITHDRAWAL = Duration.ofSeconds(6);

  private static final Logger LOG = LoggerFactory.getLogger(LeaderConflicts.class);

  private final LongSupplier nanoTime;
  private final Set<String> nodes = new TreeSet<>();
  private long term;
  private volatile long withdrawnUntilNanos;

  LeaderConflicts(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    withdrawnUntilNanos = nanoTime.getAsLong();
  }

  /// Records that a node has committed an entry that this leader lacks.
  public synchronized void add(String node, LogStatus leader) {
    if (term != leader.term()) {
      term = leader.term();
      nodes.clear();
    }
    var voters = PeerIds.voters(leader);
    if (voters.contains(node) && nodes.add(node) && nodes.size() > voters.size() / 2) {
      LOG.error(
          "this leader lacks entries that most voters ({}) have committed, which"
              + " indicates that a disk was rolled back; giving up the leadership",
          String.join(", ", nodes));
      withdrawnUntilNanos = nanoTime.getAsLong() + WITHDRAWAL.toNanos();
    }
  }

  boolean isWithdrawn() {
    return nanoTime.getAsLong() - withdrawnUntilNanos < 0;
  }
}
