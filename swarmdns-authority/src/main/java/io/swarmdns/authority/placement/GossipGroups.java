package io.swarmdns.authority.placement;

import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Phase;
import java.util.Optional;

/// What a node says in gossip of its parts in placement groups.
public final class GossipGroups {
  private GossipGroups() {}

  /// Who the node is in a group's log; empty when it has no part in it.
  public static String peerId(NodeMetadata node, int group) {
    return group == 0
        ? node.getLogPeerId()
        : part(node, group).map(part -> PeerIds.of(node.getName(), part.getBeginning())).orElse("");
  }

  /// Whether the node has caught up with a group, and answers for its zones.
  public static boolean serves(NodeMetadata node, int group) {
    return group == 0
        ? node.getPhase() == Phase.READY || node.getPhase() == Phase.DRAINING
        : part(node, group).filter(GroupPart::getReady).isPresent();
  }

  static Optional<GroupPart> part(NodeMetadata node, int group) {
    return node.getGroupsList().stream().filter(part -> part.getGroup() == group).findFirst();
  }
}
