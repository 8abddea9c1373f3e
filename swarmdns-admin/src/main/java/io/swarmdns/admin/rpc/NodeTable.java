package io.swarmdns.admin.rpc;

import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.placement.GossipGroups;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Role;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Combines the list of enrolled nodes with their state from gossip. Thread-safe.
public record NodeTable(Function<String, Optional<GossipNodeState>> gossip) {

  public Optional<GossipNodeState> of(String node) {
    return gossip.apply(node);
  }

  public boolean isAlive(String node) {
    return of(node).map(GossipNodeState::alive).orElse(false);
  }

  /// Whether a node is alive and has caught up with a placement group.
  public boolean servesGroup(String node, int group) {
    return liveMetadata(node).filter(metadata -> GossipGroups.serves(metadata, group)).isPresent();
  }

  /// The metadata of the live nodes that are enrolled in this role, sorted by name.
  public List<NodeMetadata> alive(Settings settings, Role role) {
    return settings.nodes().entrySet().stream()
        .filter(node -> node.getValue().getRole() == role)
        .flatMap(node -> liveMetadata(node.getKey()).stream())
        .toList();
  }

  private Optional<NodeMetadata> liveMetadata(String node) {
    return of(node).filter(GossipNodeState::alive).map(GossipNodeState::metadata);
  }

  /// Returns whether the node is standalone, which means that it has no control port.
  public boolean isStandalone(String node) {
    return of(node).filter(seen -> seen.metadata().getControlPort() == 0).isPresent();
  }

  /// Returns the error of a standalone node for calls that would add a node or an administrator.
  public static StatusRuntimeException standaloneFailure() {
    return Arguments.failedPrecondition(
        "this is a standalone node, which accepts no connections from other nodes or"
            + " remote administrators; stop it, run swarmdnsd init, and start it again");
  }

  /// Returns a suffix for the advice "send the request to a primary node" that names another live
  /// primary node and its control address. Returns an empty string if no such node is known.
  public String otherPrimaryHint(String node, Settings settings) {
    return alive(settings, Role.PRIMARY).stream()
        .filter(other -> !other.getName().equals(node))
        .flatMap(other ->
            address(other.getSwarmHost(), other.getControlPort())
                .map(control -> ", such as " + other.getName() + " at " + control)
                .stream())
        .findFirst()
        .orElse("");
  }

  /// Returns the gossip addresses of the live nodes.
  public List<HostPort> gossipAddresses(Settings settings) {
    return settings.nodes().keySet().stream()
        .flatMap(node -> liveMetadata(node).stream())
        .map(node -> address(node.getSwarmHost(), node.getPeerPort()))
        .flatMap(Optional::stream)
        .toList();
  }

  /// Builds an address from gossiped metadata; empty if the other node has published an invalid
  /// address.
  public static Optional<HostPort> address(String host, int port) {
    try {
      return Optional.of(new HostPort(host, port));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Describes a node that holds a placement group, for [GroupQuorum].
  public GroupQuorum.Holder holder(String node, Role role) {
    return new GroupQuorum.Holder(
        node, role, isAlive(node), of(node).map(GossipNodeState::metadata));
  }
}
