package io.swarmdns.ctl.swarm;

import io.swarmdns.proto.ClusterVerdict;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.SwarmStatus;

/// A substitute for the verdict that version 0.3.0 and earlier do not send. It preserves the JSON
/// field `editable` during an upgrade, and makes no statement about queries.
final class LegacyVerdict {
  private LegacyVerdict() {}

  /// Returns the node's own verdict if there is one.
  static ClusterVerdict orReported(SwarmStatus status) {
    if (status.hasVerdict()) {
      return status.getVerdict();
    }
    boolean isEditable =
        status.getNodesList().stream().anyMatch(LegacyVerdict::isWorkingLeader)
            && !status.getStalledGroupsList().contains(0);
    boolean isLimited =
        status.getGroupsWithoutLeaderCount() + status.getStalledGroupsCount() > 0
            || status.getProblemsList().stream().anyMatch(it -> it.getCode().equals("key-seal"));
    var changes = isLimited ? "Only some zones can be changed." : "Zones can be changed.";
    return ClusterVerdict.newBuilder()
        .setEditable(isEditable)
        .setService(isEditable ? changes : status.getAskedNode() + " cannot accept changes.")
        .setTolerance("It is unknown whether a node may fail: " + reason(status) + ".")
        .build();
  }

  static String reason(SwarmStatus status) {
    return status.getAskedNode() + " runs an earlier version";
  }

  private static boolean isWorkingLeader(NodeStatus node) {
    return node.getVote() == NodeStatus.Vote.LEADER
        && node.getLiveness() != NodeStatus.Liveness.SILENT
        && !node.getMetadata().getDiskFull();
  }
}
