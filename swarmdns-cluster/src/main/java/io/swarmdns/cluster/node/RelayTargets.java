package io.swarmdns.cluster.node;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Role;
import io.swarmdns.routing.relay.RelayPeer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Selects the peers to which queries are relayed. These are the peers that gossip reports and,
/// until the node is ready for the first time, the peers that the node knew when it stopped.
/// Thread-safe.
final class RelayTargets {
  private final Consumer<List<RelayPeer>> relay;
  private Map<String, HostPort> lastKnown;
  private Map<String, EnrolledNode> enrolled = Map.of();
  private List<RelayPeer> gossiped = List.of();
  private List<RelayPeer> published = List.of();

  /// @param lastKnown the peer addresses of the other nodes when this node stopped, by name
  /// @param relay receives the list of peers whenever the list changes
  RelayTargets(Map<String, HostPort> lastKnown, Consumer<List<RelayPeer>> relay) {
    this.lastKnown = lastKnown;
    this.relay = relay;
  }

  /// Updates the enrolled nodes. A remembered node is used only if it is enrolled and not a
  /// witness.
  synchronized void enrolled(Map<String, EnrolledNode> nodes) {
    enrolled = nodes;
    publish();
  }

  /// @param peers evaluated under the lock, so that an older list never replaces a newer one
  synchronized void gossiped(Supplier<List<RelayPeer>> peers) {
    gossiped = peers.get();
    publish();
  }

  /// Discards the remembered peers when the node becomes ready. From the next update on, only the
  /// peers from gossip are used.
  synchronized void started() {
    lastKnown = Map.of();
  }

  private void publish() {
    var peers = new TreeMap<String, RelayPeer>();
    int assumedCores = Runtime.getRuntime().availableProcessors();
    lastKnown.forEach((name, address) -> {
      var node = enrolled.get(name);
      if (node != null && node.getRole() != Role.WITNESS) {
        peers.put(name, new RelayPeer(name, address, assumedCores, Set.of()));
      }
    });
    gossiped.forEach(peer -> peers.put(peer.name(), peer));
    var next = List.copyOf(peers.values());
    if (!next.equals(published)) {
      published = next;
      relay.accept(next);
    }
  }
}
