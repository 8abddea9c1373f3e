package io.swarmdns.authority.placement;

import io.swarmdns.proto.Role;

/// A node that placement groups can be put on.
///
/// @param node its name
/// @param region empty when it has not been heard of yet
/// @param zoneLabel which part of the region
/// @param available whether it can be given a group now: alive, and not about to leave
/// @param gone whether it has been silent for so long that others take its groups
public record NodePlacement(
    String node, Role role, String region, String zoneLabel, boolean available, boolean gone) {
  /// Silence after which a node's groups are copied elsewhere. Longer than a restart or an upgrade
  /// takes: data is moved.
  public static final long GONE_AFTER_MILLIS = 600_000;
}
