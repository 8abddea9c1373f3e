package io.swarmdns.raft.log;

/// The leader's view of another member's replication progress.
///
/// @param matchIndex the highest index up to which the member's log is known to match the leader's;
///   -1 until the member has responded to this leader
/// @param lastContactMillis the time since the member last responded. If the member has not
///   responded to this leader yet, the time since approximately the leader's election
public record FollowerProgress(long matchIndex, long lastContactMillis) {}
