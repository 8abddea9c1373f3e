package io.swarmdns.gossip.identity;

import io.swarmdns.proto.Role;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The nodes that form a cluster by themselves, and their shared secret.
///
/// @param peers every node that may join
/// @param founders a subset of the peers with at least one primary node
/// @param mayFound false forbids founding a cluster
public record BootstrapPlan(
    List<BootstrapPeer> peers, List<BootstrapPeer> founders, Path secretFile, boolean mayFound) {
  /// The number of voters in a new cluster.
  private static final int VOTERS = 3;

  public BootstrapPlan {
    peers = List.copyOf(peers);
    founders = founders.stream().sorted(Comparator.comparing(BootstrapPeer::id)).toList();
  }

  /// The entry with this [BootstrapPeer#id].
  public Optional<BootstrapPeer> peer(String id) {
    return peers.stream().filter(peer -> peer.id().equals(id)).findFirst();
  }

  /// The entry with this id, if it admits a node of this name. An entry without a name admits any
  /// name that no other entry has.
  Optional<BootstrapPeer> admitting(String id, String node) {
    return peer(id)
        .filter(peer -> id.equals(node) || (peer.name().isEmpty() && peer(node).isEmpty()));
  }

  /// The only node that may found the cluster: the primary founder with the lowest id.
  BootstrapPeer firstFounder() {
    return founders.stream().filter(peer -> peer.role() == Role.PRIMARY).findFirst().orElseThrow();
  }

  /// The founders with their roles. Nodes with equal lists agree on the first founder.
  public List<String> founderList() {
    return founders.stream()
        .map(peer -> peer.id() + "/" + peer.role().name().toLowerCase(Locale.ROOT))
        .toList();
  }

  /// The number of nodes that must keep the log before a new cluster accepts changes.
  public int awaitedFounders() {
    return (int) founders.stream().filter(peer -> peer.role() != Role.BACKUP).limit(VOTERS).count();
  }
}
