package io.swarmdns.cluster.node;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.gossip.membership.SwimMembership;
import io.swarmdns.proto.Role;
import io.swarmdns.routing.relay.PeerPheromone;
import io.swarmdns.routing.relay.PeerRoute;
import io.swarmdns.routing.relay.PeerRoutes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// Connects the query relay to the node's membership and state. A witness and a standalone node
/// have no relay; then every method does nothing. Thread-safe.
final class NodeRelay implements PeerRoutes {
  private volatile Optional<RelayEndpoints> endpoints = Optional.empty();
  private volatile Optional<RelayTargets> targets = Optional.empty();

  /// Lets the relay use the peers listed in `memberFile` until gossip has discovered the live
  /// nodes.
  void attach(RelayEndpoints relay, Path memberFile, GroupState state, String self) {
    var attached = new RelayTargets(SwimMembership.lastKnownByName(memberFile), relay::peers);
    targets = Optional.of(attached);
    state.subscribeSettings((settings, _) -> {
      attached.enrolled(settings.nodes());
      var peers = new TreeMap<>(settings.nodes());
      peers.remove(self);
      peers.values().removeIf(node -> node.getRole() == Role.WITNESS);
      relay.enrolledPeers(peers.keySet());
    });
  }

  /// Called when the node joins its cluster.
  void start(Optional<RelayEndpoints> relay) {
    endpoints = relay;
  }

  Optional<RelayEndpoints> endpoints() {
    return endpoints;
  }

  /// Returns the log index of a placement group's newest edit that this node's clients have seen in
  /// relayed answers, or -1 if unknown.
  long seenEdit(int group) {
    return endpoints.map(relay -> relay.seenEdit(group)).orElse(-1L);
  }

  List<PeerPheromone> pheromones() {
    return endpoints.map(RelayEndpoints::pheromones).orElseGet(List::of);
  }

  void updateTargets(Peers peers) {
    targets.ifPresent(current -> current.gossiped(peers::relayPeers));
  }

  void onStateChanged(NodeState state) {
    if (state == NodeState.READY) {
      targets.ifPresent(RelayTargets::started);
    }
    endpoints.ifPresent(relay -> relay.draining(state == NodeState.DRAINING));
  }

  @Override
  public void acknowledged(int group, long edit) {
    endpoints.ifPresent(relay -> relay.routes().acknowledged(group, edit));
  }

  @Override
  public List<PeerRoute> ranking() {
    return endpoints.map(relay -> relay.routes().ranking()).orElse(List.of());
  }

  @Override
  public CompletableFuture<?> probe(String peer) {
    return endpoints.orElseThrow().routes().probe(peer);
  }
}
