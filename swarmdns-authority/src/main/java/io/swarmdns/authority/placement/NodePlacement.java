package io.swarmdns.authority.placement;

import io.swarmdns.proto.Role;

/// A node as a candidate for holding placement groups.
///
/// @param node the node's name
/// @param region the node's region; empty if the node has not been seen in gossip yet
/// @param zoneLabel the location within the region, such as a rack or an availability zone
/// @param available whether a group can be assigned to the node now: the node is alive and not
///   draining
/// @param gone whether the node has been down for so long that its groups are reassigned
/// @param hasRoom whether the node has memory and disk space for more zones
public record NodePlacement(
    String node,
    Role role,
    String region,
    String zoneLabel,
    boolean available,
    boolean gone,
    boolean hasRoom) {
  /// How long a node must be down before its placement groups are copied to other nodes. Copying is
  /// expensive, so this is longer than a restart or an upgrade takes.
  public static final long GONE_AFTER_MILLIS = 600_000;
}
