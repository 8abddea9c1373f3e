package io.swarmdns.raft.log;

/// A node's current Raft role in the replicated log.
public enum LogRole {
  /// The node is not a member of the Raft group, or the node's log has stopped.
  NONE,
  /// The node is a non-voting member that receives entries.
  LISTENER,
  /// The node is a voter that follows a leader or is waiting for one.
  FOLLOWER,
  /// The node is requesting votes in an election.
  CANDIDATE,
  /// The node is the leader, but accepts no proposals until it has applied all entries of earlier
  /// terms.
  NEW_LEADER,
  /// The node is the leader and accepts proposals.
  LEADER
}
