package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.node.NodeColumns;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.system.Plural;
import java.util.ArrayList;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// States what still works in a cluster, and whether one more node may fail.
record StatusVerdict(SwarmStatus status) {
  private static final int SILENT_MAX = 5;

  boolean isEditable() {
    return obstacle().isEmpty();
  }

  /// Summarizes the cluster's health in a few sentences.
  String summary() {
    var sentences = new ArrayList<String>();
    status.getNodesList().stream()
        .filter(node -> node.getLiveness() == NodeStatus.Liveness.SILENT)
        .limit(SILENT_MAX)
        .map(node ->
            node.getMetadata().getName() + " has not responded for " + NodeColumns.silence(node))
        .forEach(sentences::add);
    sentences.add(obstacle().orElseGet(this::editableZones));
    if (status.getExpiredZones() > 0) {
      sentences.add(
          Plural.of(
                  status.getExpiredZones(),
                  "zone has expired, and queries for it",
                  "zones have expired, and queries for them")
              + " get SERVFAIL");
    }
    return String.join(". ", sentences) + ".";
  }

  /// Returns the statement that changes are impossible, with the reason. A node that does not reach
  /// a leader may be cut off from a working cluster, so the statement is then only about that node.
  private Optional<String> obstacle() {
    var notHere = status.getAskedNode() + " cannot accept changes, because it ";
    var name = status.getLeader();
    if (name.isEmpty()) {
      return Optional.of(notHere + "knows of no leader");
    }
    var leader =
        status.getNodesList().stream()
            .filter(node -> node.getVote() == NodeStatus.Vote.LEADER)
            .findFirst()
            .orElse(NodeStatus.getDefaultInstance());
    if (leader.getMetadata().getDiskFull()) {
      return Optional.of(
          "No zone can be changed, because the disk of the leader " + name + " is full");
    }
    if (leader.getLiveness() == NodeStatus.Liveness.SILENT) {
      return Optional.of(notHere + "cannot reach the leader " + name);
    }
    return status.getStalledGroupsList().contains(0)
        ? Optional.of(
            "No zone can be changed, because the leader "
                + name
                + " cannot receive or commit changes")
        : Optional.empty();
  }

  private String editableZones() {
    var exceptions = new ArrayList<String>();
    if (status.getGroupsWithoutLeaderCount() > 0) {
      exceptions.add(
          "except for zones in placement groups without a leader: "
              + Cells.abbreviate(status.getGroupsWithoutLeaderList()));
    }
    if (status.getStalledGroupsCount() > 0) {
      exceptions.add(
          "except for zones in placement groups that are stalled: "
              + Cells.abbreviate(status.getStalledGroupsList()));
    }
    if (status.getProblemsList().stream().anyMatch(each -> each.getCode().equals("key-seal"))) {
      exceptions.add("except for signed zones");
    }
    if (!exceptions.isEmpty()) {
      return "Zones can be changed, " + String.join("; ", exceptions);
    }
    var zones = status.getZones() > 1 ? Plural.of(status.getZones(), "zone") : "zones";
    return "All " + zones + " can be changed";
  }

  String tolerance() {
    return switch (status.getFailureTolerance().getVerdict()) {
      case TOLERANT -> "Any one node may fail.";
      case NOT_TOLERANT -> "Not every node may fail: " + toleranceReason() + ".";
      case UNKNOWN, UNRECOGNIZED ->
          "It is unknown whether any one node may fail: " + toleranceReason() + ".";
    };
  }

  String toleranceReason() {
    return status.hasFailureTolerance()
        ? status.getFailureTolerance().getReason()
        : status.getAskedNode() + " runs an earlier version";
  }

  @Nullable Boolean anyNodeMayFail() {
    return switch (status.getFailureTolerance().getVerdict()) {
      case TOLERANT -> true;
      case NOT_TOLERANT -> false;
      case UNKNOWN, UNRECOGNIZED -> null;
    };
  }
}
