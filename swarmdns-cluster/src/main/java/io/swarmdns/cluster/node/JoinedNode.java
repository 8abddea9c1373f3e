package io.swarmdns.cluster.node;

import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.peer.channel.LocalControlServer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The parts of a [ClusterNode] that exist once it has joined its cluster.
///
/// @param ports empty for a standalone node
/// @param local the Unix socket for `swarmctl`
record JoinedNode(
    Optional<ClusterPorts> ports,
    GossipPublisher gossip,
    Peers peers,
    LocalControlServer local,
    Supplier<List<String>> warnings) {

  /// Stops accepting commands, leaves the gossip cluster and closes the ports, in this order.
  void leave(LocalGroups groups, NodeRelay relay) {
    local.close();
    ports.ifPresent(ClusterPorts::closeControl);
    groups.stopProgressReports();
    ports.ifPresent(ClusterPorts::leave);
    relay.endpoints().ifPresent(RelayEndpoints::stopInbound);
    ports.ifPresent(ClusterPorts::close);
  }
}
