package io.swarmdns.raft.log;

import java.util.Set;

/// Receives the leadership, membership and health events of this node's log. Calls are never
/// concurrent.
public interface LogListener {
  /// Called when this node has become the leader and has applied all entries of earlier terms. The
  /// call is asynchronous, so the node may already have lost its leadership. In that case a call to
  /// [#leadershipLost] follows.
  default void leadershipGained(long term) {}

  /// Called when this node is no longer the leader of the term passed to [#leadershipGained].
  default void leadershipLost(long term) {}

  /// Called when this node learns of a new leader. [LogStatus#leader()] returns that leader.
  default void leaderChanged() {}

  /// Called when the log's members, their addresses or their voting roles have changed.
  default void membersChanged(Set<LogMember> members) {}

  /// Called with the new state when the log's health changes on this node: when the log begins to
  /// reject proposals, when it stops, and when it recovers ([LogHealth.Ok]).
  default void healthChanged(LogHealth health) {}
}
