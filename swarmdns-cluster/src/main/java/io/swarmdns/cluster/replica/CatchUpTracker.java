package io.swarmdns.cluster.replica;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.zone.store.Freshness;
import java.time.Duration;
import java.util.function.LongSupplier;

/// Tracks whether this node's copy of a placement group is current. While the log is replayed, the
/// copy is compared with the state that the node served before. Afterwards, the copy is compared
/// with the leader's state or, without a leader, with the other holders ([PeerComparison]).
/// Thread-safe.
final class CatchUpTracker {

  /// This node counts as behind if it still lacks an edit this long after the leader had the edit.
  static final Duration LAG_MAX = Duration.ofSeconds(5);

  /// After this long without contact with a leader, the node no longer waits for one.
  static final Duration ISOLATED_AFTER = Duration.ofSeconds(10);

  /// The time without a leader that a normal election causes.
  static final Duration ELECTION_MAX = Duration.ofSeconds(2);

  /// The value of `targetIndex` when the local log does not show how far this node must catch up,
  /// so that the node has to query other nodes.
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final LongSupplier clock;
  private Freshness freshness = Freshness.STARTING;

  /// The index up to which the log must be replayed before the node serves its zones.
  private long targetIndex = UNKNOWN;

  /// The index of the newest edit that this node has served.
  private long servedIndex = -1;

  /// The leader's index at `lagSinceNanos`. When this node reaches that index, both values are
  /// sampled again.
  private long lagIndex = -1;

  private long lagSinceNanos;
  private long leaderNanos;

  /// Whether this node was a member of the log at the last update.
  private boolean isMember;

  /// @param clock a monotonic clock, in nanoseconds
  CatchUpTracker(LongSupplier clock) {
    this.clock = clock;
    leaderNanos = clock.getAsLong();
  }

  /// Sets the replay target after the log was opened. The node has only served committed edits, and
  /// the log on disk records the commit index. The target is unknown if the log was lost or had to
  /// be repaired.
  ///
  /// @param resyncing the value of [#isResyncing] when the node stopped
  synchronized void onLogOpened(LogStatus log, boolean resyncing) {
    isMember = isMember(log);
    boolean whole = !log.members().isEmpty() && !(log.health() instanceof LogHealth.Repaired);
    targetIndex = whole && !resyncing ? log.committedIndex() : UNKNOWN;
  }

  /// Returns whether this node is still fetching a lost or invalid log from other nodes. In that
  /// case, the node must not serve the group's zones after a restart. In contrast, a node that is
  /// merely behind serves the zones if no peer responds.
  synchronized boolean isResyncing() {
    return freshness != Freshness.CURRENT && targetIndex == UNKNOWN;
  }

  /// Marks the local state as invalid, until it has been replaced with the state of the other
  /// nodes.
  synchronized void reset() {
    targetIndex = UNKNOWN;
    freshness = Freshness.STARTING;
  }

  /// @param log the current status of the log
  /// @param caughtUp whether this node has applied all entries that were committed when it queried
  ///   the leader
  /// @param localIndex the index of the last edit that this node has applied
  /// @param leaderIndex the index of the leader's last edit, or -1 if unknown
  /// @param peers the state of the other nodes that answer for the group
  synchronized Freshness update(
      LogStatus log,
      boolean caughtUp,
      long localIndex,
      long leaderIndex,
      PeerComparison.Result peers) {
    long now = clock.getAsLong();
    boolean missesEdits = missesEdits(log, peers, now);
    // Becoming a member counts as contact: a leader has added this node, and is about to send the
    // missing entries.
    if (log.hasLeaderContact() || (isMember(log) && !isMember)) {
      leaderNanos = now;
    }
    isMember = isMember(log);
    boolean isolated = isIsolated(now);
    if (freshness != Freshness.STARTING && localIndex < servedIndex) {
      reset(); // the log was reopened and is being replayed
    }
    freshness =
        switch (freshness) {
          case STARTING -> {
            boolean targetUnknown = isolated && (!isMember || targetIndex == UNKNOWN);
            boolean done =
                caughtUp || log.appliedIndex() >= targetIndex || targetUnknown || log.isHalted();
            yield !done ? Freshness.STARTING : caughtUp ? Freshness.CURRENT : Freshness.BEHIND;
          }
          case BEHIND ->
              !missesEdits && (caughtUp || isolated || isHaltedEverywhere(log, peers))
                  ? Freshness.CURRENT
                  : Freshness.BEHIND;
          case CURRENT -> {
            boolean late = isLagging(localIndex, leaderIndex, now) && !isolated;
            yield missesEdits || late ? Freshness.BEHIND : Freshness.CURRENT;
          }
        };
    servedIndex = freshness == Freshness.STARTING ? -1 : Math.max(servedIndex, localIndex);
    if (freshness == Freshness.CURRENT) {
      targetIndex = log.appliedIndex();
    }
    return freshness;
  }

  /// Returns whether the copy was outdated at the last update, and can be expected to catch up.
  /// That is not the case if the log has halted, or if it has been replayed and has no leader.
  synchronized boolean isCatchingUp(LogStatus log) {
    return switch (freshness) {
      case STARTING -> true;
      case BEHIND -> !log.isHalted() && !isIsolated(clock.getAsLong());
      case CURRENT -> false;
    };
  }

  private boolean isIsolated(long now) {
    return now - leaderNanos > ISOLATED_AFTER.toNanos();
  }

  private boolean missesEdits(LogStatus log, PeerComparison.Result peers, long now) {
    if (!isMember(log)) { // The log has stopped, or waits to be added to the group.
      return peers != PeerComparison.Result.ALONE && !isHaltedEverywhere(log, peers);
    }
    // A current node first waits for an election, after which the new leader sends the edit.
    return peers == PeerComparison.Result.AHEAD
        && !log.hasLeaderContact()
        && (freshness != Freshness.CURRENT || now - leaderNanos > ELECTION_MAX.toNanos());
  }

  /// Returns whether a full disk or a defect has stopped the log, but no other node can get ahead
  /// either.
  static boolean isHaltedEverywhere(LogStatus log, PeerComparison.Result peers) {
    return (log.health() instanceof LogHealth.DiskFull || log.isHalted())
        && peers == PeerComparison.Result.HALTED;
  }

  static boolean isMember(LogStatus log) {
    return log.role() != LogRole.NONE && !log.members().isEmpty();
  }

  /// Returns whether this node has lacked the same edit for longer than [#LAG_MAX]. Under a
  /// continuous stream of edits a node is always slightly behind, which does not count as lag.
  private boolean isLagging(long localIndex, long leaderIndex, long now) {
    if (localIndex >= lagIndex) {
      lagIndex = leaderIndex;
      lagSinceNanos = now;
    }
    return localIndex < lagIndex && now - lagSinceNanos > LAG_MAX.toNanos();
  }
}
