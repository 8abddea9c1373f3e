package io.swarmdns.authority.placement;

import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.PlacedGroup;
import java.util.Optional;

/// Reads a node's placement group memberships from its gossip metadata.
public final class GossipGroups {
  private GossipGroups() {}

  /// Returns the node's peer ID in the group's replicated log, or an empty string if the node is
  /// not a member of the group.
  public static String peerId(NodeMetadata node, int group) {
    return group == 0
        ? node.getLogPeerId()
        : part(node, group).map(part -> PeerIds.of(node.getName(), part.getBeginning())).orElse("");
  }

  /// Whether the node has caught up with a placement group and serves the group's zones.
  public static boolean serves(NodeMetadata node, int group) {
    return group == 0
        ? node.getPhase() == Phase.READY || node.getPhase() == Phase.DRAINING
        : part(node, group).filter(GroupPart::getReady).isPresent();
  }

  /// Returns whether the node still runs the log of an earlier assignment, which it is going to
  /// discard.
  public static boolean hasObsoleteLog(NodeMetadata node, int group, PlacedGroup placed) {
    int assignment = placed.getAssignmentsOrDefault(node.getName(), 0);
    return part(node, group).filter(part -> part.getAssignment() < assignment).isPresent();
  }

  static Optional<GroupPart> part(NodeMetadata node, int group) {
    return node.getGroupsList().stream().filter(part -> part.getGroup() == group).findFirst();
  }
}
