package io.swarmdns.routing.relay;

import io.swarmdns.peer.identity.HostPort;
import java.util.Set;

/// A peer with a working relay link.
///
/// @param address the address of the peer port
/// @param groups the placement groups for which the peer has data, even if no leader has confirmed
///   that data
/// @param current the groups with which the peer had caught up when it last gossiped
/// @param lagging the groups in `current` for which another linked holder is preferable, because
///   this peer has no leader or lacks an edit
public record PeerRoute(
    String name,
    HostPort address,
    Set<Integer> groups,
    Set<Integer> current,
    Set<Integer> lagging) {
  public PeerRoute {
    groups = Set.copyOf(groups);
    current = Set.copyOf(current);
    lagging = Set.copyOf(lagging);
  }
}
