package io.swarmdns.raft.log;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// One node's view of the replicated log. The values are not read atomically, so they may be
/// slightly inconsistent.
///
/// @param role this node's Raft role
/// @param leader the leader's peer ID, if known
/// @param leaderContactMillis the time since the last message from the leader; 0 on the leader, and
///   empty if no leader is known
/// @param term the highest term that this node has seen
/// @param committedIndex the highest index that this node knows to be committed, or -1
/// @param appliedIndex the highest index that this node has applied, or -1
/// @param snapshotIndex the last index included in this node's newest snapshot, or -1
/// @param members this node's view of the configuration; empty while the node waits to be added
/// @param followers the progress of every other member, by peer ID; empty except on the leader
/// @param health the health of the log on this node
public record LogStatus(
    LogRole role,
    Optional<String> leader,
    OptionalLong leaderContactMillis,
    long term,
    long committedIndex,
    long appliedIndex,
    long snapshotIndex,
    Set<LogMember> members,
    Map<String, FollowerProgress> followers,
    LogHealth health) {

  /// A leader sends a heartbeat at least once a second. After this much silence, the leader may
  /// have lost its leadership.
  private static final long LEADER_SILENCE_MAX_MILLIS = 5_000;

  /// Returns the status of a suspended log, in which not even the only voter leads.
  public LogStatus withoutLeader() {
    var passive = isLeader() || role == LogRole.NEW_LEADER ? LogRole.FOLLOWER : role;
    return new LogStatus(
        passive,
        Optional.empty(),
        OptionalLong.empty(),
        term,
        committedIndex,
        appliedIndex,
        snapshotIndex,
        members,
        Map.of(),
        health);
  }

  public boolean isLeader() {
    return role == LogRole.LEADER;
  }

  /// See [LogHealth.Halted].
  public boolean isHalted() {
    return health instanceof LogHealth.Halted;
  }

  /// Returns whether this node is the leader or has had recent contact with the leader. Otherwise
  /// the node may have missed edits.
  public boolean hasLeaderContact() {
    return isLeader() || leaderContactMillis.orElse(Long.MAX_VALUE) <= LEADER_SILENCE_MAX_MILLIS;
  }

  /// Returns whether a member has replicated at least one entry and is at most `lagMax` entries
  /// behind the commit index. Always false if this node is not the leader.
  public boolean isCaughtUp(String peerId, long lagMax) {
    var follower = followers.get(peerId);
    return follower != null
        && follower.matchIndex() >= 0
        && follower.matchIndex() + lagMax >= committedIndex;
  }
}
