package io.swarmdns.cluster.status;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The upcoming expiries and the reduced redundancy of a cluster, as one node sees them.
///
/// @param certificates the time until each of the cluster's certificates expires, by purpose;
///   negative after expiry
/// @param expiryWithoutLeader the time until the first zone expires because no leader is reachable
/// @param editorsStalled the number of placement groups in which this node's editor makes no
///   progress
/// @param cluster empty on a standalone node
public record EarlyWarnings(
    Map<String, Duration> certificates,
    Optional<Duration> expiryWithoutLeader,
    int editorsStalled,
    Optional<Cluster> cluster) {

  /// @param alive whether each enrolled node is alive, by name
  /// @param clockOffsets how far each node's clock is ahead of this node's clock, by name
  /// @param groupsWithoutLeader the groups without a leader, including group 0 and groups that this
  ///   node does not hold
  public record Cluster(
      Map<String, Boolean> alive,
      Map<String, Duration> clockOffsets,
      int votersWanted,
      List<LeaderlessGroup> groupsWithoutLeader) {}

  /// @param voters the names of the group's voters, separated by commas
  /// @param port the port of the group's log
  public record LeaderlessGroup(int group, String voters, String port) {}
}
