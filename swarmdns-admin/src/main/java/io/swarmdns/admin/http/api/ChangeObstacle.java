package io.swarmdns.admin.http.api;

import io.swarmdns.admin.http.Json;
import io.swarmdns.admin.node.StatusVerdict;
import io.swarmdns.authority.leader.NodePermissions;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.raft.log.LogHealth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The reason why zones cannot be changed through this node, for the banner of the web page.
///
/// @param problem a headline that reveals nothing about the nodes
/// @param advice the cause and its remedy, for the cluster's operators
/// @param groups the affected placement groups; empty if all zones are affected
record ChangeObstacle(String problem, String advice, List<Integer> groups) {

  private static final String NO_CHANGES = "Zones cannot be changed";
  private static final String NOT_HERE = "This node accepts no changes";
  private static final String SOME_ZONES = "Some zones cannot be changed";
  private static final String STALLED =
      "The leader cannot receive or commit changes. Check the voters' disks and the network between them.";

  static Optional<ChangeObstacle> find(ClusterContext cluster, SwarmStatus status) {
    if (cluster.state().upgradeNeeded()) {
      return forAllZones(NOT_HERE, "Upgrade this node, or open the page on another node.");
    }
    boolean isOnlyVoter =
        status.getLeader().equals(cluster.name())
            && names(status, node -> node.getVote() == NodeStatus.Vote.VOTER).isEmpty();
    if (NodePermissions.isRestricted(cluster.state().settings(), cluster.name()) && !isOnlyVoter) {
      return forAllZones(
          NOT_HERE, "It is a witness or a backup node. Open the page on a primary node.");
    }
    return find(cluster.log().status().health(), status);
  }

  static Optional<ChangeObstacle> find(LogHealth health, SwarmStatus status) {
    if (!health.isRunning()) {
      var remedy =
          health instanceof LogHealth.DiskShortage ? "Free disk space" : "Check the node's log";
      return forAllZones(
          NOT_HERE,
          "Replication has stopped: %s. %s, or open the page on another node."
              .formatted(health.text(), remedy));
    }
    var obstacle = new StatusVerdict(status).obstacle();
    if (obstacle.isPresent()) {
      return switch (obstacle.get()) {
        case NO_LEADER, LEADER_UNREACHABLE ->
            forAllZones(
                NOT_HERE, "It reaches no leader, but other nodes may. " + quorumAdvice(status));
        case LEADER_DISK_FULL ->
            forAllZones(NO_CHANGES, "The leader's disk is full. " + diskAdvice(status));
        case LEADER_STALLED -> forAllZones(NO_CHANGES, STALLED);
        case BELOW_FLOOR -> forAllZones(NO_CHANGES, "Upgrade or stop the nodes that are too old.");
      };
    }
    var stalled = status.getStalledGroupsList();
    var groups = status.getGroupsWithoutLeaderList();
    if (groups.isEmpty()) {
      return stalled.isEmpty()
          ? Optional.empty()
          : Optional.of(new ChangeObstacle(SOME_ZONES, STALLED, stalled));
    }
    var advice =
        "There is no leader in placement group%s %s. %s"
            .formatted(
                groups.size() == 1 ? "" : "s",
                groups.stream().map(String::valueOf).collect(Collectors.joining(", ")),
                quorumAdvice(status));
    return Optional.of(new ChangeObstacle(SOME_ZONES, advice, groups));
  }

  ChangeObstacle withAdvice(String other) {
    return new ChangeObstacle(problem, other, groups);
  }

  Map<String, Object> json() {
    return Json.object("problem", problem, "advice", advice, "groups", groups);
  }

  private static Optional<ChangeObstacle> forAllZones(String problem, String advice) {
    return Optional.of(new ChangeObstacle(problem, advice, List.of()));
  }

  private static String quorumAdvice(SwarmStatus status) {
    var silent = names(status, ChangeObstacle::isSilent);
    var advice =
        silent.isEmpty()
            ? "An election takes a few seconds; if this persists, check the network between the nodes."
            : "Start the unreachable nodes (" + silent + "), or repair the network.";
    return (advice + " " + diskAdvice(status)).strip();
  }

  private static String diskAdvice(SwarmStatus status) {
    var full = names(status, node -> node.getMetadata().getDiskFull() && !isSilent(node));
    return full.isEmpty() ? "" : "Free disk space on " + full + ".";
  }

  private static boolean isSilent(NodeStatus node) {
    return node.getLiveness() == NodeStatus.Liveness.SILENT;
  }

  private static String names(SwarmStatus status, Predicate<NodeStatus> wanted) {
    return status.getNodesList().stream()
        .filter(wanted)
        .map(node -> node.getMetadata().getName())
        .collect(Collectors.joining(", "));
  }
}
