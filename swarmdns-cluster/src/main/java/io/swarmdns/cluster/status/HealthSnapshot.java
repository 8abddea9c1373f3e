package io.swarmdns.cluster.status;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a node sees coming: what will end, and what is missing if more fails.
///
/// @param certificates until each ends, by what it is for; negative afterwards
/// @param zoneExpiries until the first zone expires, by who is missing: "leader" or "primary"
/// @param zonesUnconfirmed that their primaries have failed
/// @param diskWarningBytes the free disk space below which the node warns
/// @param editorsStalled placement groups whose editor at this node makes no progress
/// @param cluster empty on a node that is alone
public record HealthSnapshot(
    Map<String, Duration> certificates,
    Map<String, Duration> zoneExpiries,
    int zonesUnconfirmed,
    long diskWarningBytes,
    int editorsStalled,
    Optional<Cluster> cluster) {
  /// @param alive whether each enrolled node is
  /// @param clockOffsets of this node's, by node
  /// @param groupsWithoutLeader including group 0, and groups that this node does not hold
  public record Cluster(
      Map<String, Boolean> alive,
      Map<String, Duration> clockOffsets,
      int votersWanted,
      List<LeaderlessGroup> groupsWithoutLeader) {}

  /// @param voters their names, separated by commas
  /// @param port of the group's log
  public record LeaderlessGroup(int group, String voters, String port) {}
}
