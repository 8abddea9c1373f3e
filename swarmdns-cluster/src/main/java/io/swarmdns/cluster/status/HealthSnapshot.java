package io.swarmdns.cluster.status;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Early-warning data of a node: upcoming expiries and reduced redundancy.
///
/// @param certificates the time until each certificate expires, by purpose; negative after expiry
/// @param certificatesOverdue the number of TLS certificates that should have been replaced
/// @param zoneExpiries the time until the first zone expires, by cause: "leader" if no leader is
///   reachable, or "primary" if a primary server is unreachable
/// @param zonesUnconfirmed the number of secondary zones for which the last refresh failed
/// @param diskWarningBytes the free disk space below which the node warns
/// @param memorySpareRatio the share of the memory limit that is left for new zone data; empty
///   without a limit
/// @param editorsStalled the number of placement groups in which this node's editor makes no
///   progress
/// @param cluster the health of the cluster; empty on a standalone node
public record HealthSnapshot(
    Map<String, Duration> certificates,
    long certificatesOverdue,
    Map<String, Duration> zoneExpiries,
    int zonesUnconfirmed,
    long diskWarningBytes,
    Optional<Double> memorySpareRatio,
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
