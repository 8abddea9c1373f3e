package io.swarmdns.raft.log;

/// A delay that affects the writes of a running log.
public enum WriteDelay {
  /// This node's disk takes seconds to sync the log, or has recently made this node step down.
  SLOW_DISK,
  /// This node leads, but needs several seconds or longer to commit a proposal.
  NO_COMMITS
}
