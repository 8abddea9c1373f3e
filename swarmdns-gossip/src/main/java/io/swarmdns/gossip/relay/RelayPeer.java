package io.swarmdns.gossip.relay;

import io.swarmdns.gossip.identity.HostPort;
import java.util.Set;

/// A node that queries can be relayed to.
///
/// @param address its peer port
/// @param cores that it told on joining: the queries that it works on at a time
/// @param groups the placement groups that it has now. Not those that it is still fetching: each
///   query would ask there in vain first. Empty if only the address is known: the peer then reports
///   its groups on the link
public record RelayPeer(String name, HostPort address, int cores, Set<Integer> groups) {
  public RelayPeer {
    groups = Set.copyOf(groups);
  }
}
