package io.swarmdns.routing.relay;

import io.swarmdns.peer.identity.HostPort;
import java.util.Set;

/// A node to which queries can be relayed.
///
/// @param address the address of the node's peer port
/// @param cores the number of CPU cores that the node advertises, which is the number of queries
///   that it can process concurrently
/// @param groups the placement groups that the node currently serves, excluding groups that the
///   node is still fetching. The set is empty if only the node's address is known; the node then
///   reports its groups over the relay link
/// @param unconfirmed the further groups that the node has opened, but in which it has not caught
///   up with a leader
/// @param leaderless the groups in which the node has had no leader for several seconds
public record RelayPeer(
    String name,
    HostPort address,
    int cores,
    Set<Integer> groups,
    Set<Integer> unconfirmed,
    Set<Integer> leaderless) {
  public RelayPeer {
    groups = Set.copyOf(groups);
    unconfirmed = Set.copyOf(unconfirmed);
    leaderless = Set.copyOf(leaderless);
  }

  public RelayPeer(String name, HostPort address, int cores, Set<Integer> groups) {
    this(name, address, cores, groups, Set.of(), Set.of());
  }
}
