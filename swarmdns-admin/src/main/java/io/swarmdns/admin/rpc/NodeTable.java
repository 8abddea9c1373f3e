package io.swarmdns.admin.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.placement.GossipGroups;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.gossip.channel.GrpcError;
import io.swarmdns.gossip.identity.HostPort;
import io.swarmdns.proto.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The enrolled nodes together with what gossip has of them. Thread-safe.
public record NodeTable(GossipView gossipView) {

  public Optional<GossipNodeState> of(String node) {
    return gossipView.of(node);
  }

  public boolean isAlive(String node) {
    return gossipView.of(node).map(GossipNodeState::alive).orElse(false);
  }

  /// Whether a node is alive and has caught up with a placement group.
  public boolean servesGroup(String node, int group) {
    return gossipView
        .of(node)
        .filter(GossipNodeState::alive)
        .map(GossipNodeState::metadata)
        .filter(metadata -> GossipGroups.serves(metadata, group))
        .isPresent();
  }

  /// The living nodes that are enrolled in this role, by name.
  public List<GossipNodeState> alive(Settings settings, Role role) {
    var alive = new ArrayList<GossipNodeState>();
    settings
        .nodes()
        .forEach((name, node) -> {
          if (node.getRole() == role) {
            gossipView.of(name).filter(GossipNodeState::alive).ifPresent(alive::add);
          }
        });
    return alive;
  }

  /// Whether a node listens for no others.
  public boolean isStandalone(String node) {
    return gossipView.of(node).filter(seen -> seen.metadata().getControlPort() == 0).isPresent();
  }

  /// What a node says that is alone, and asked to let somebody in.
  public static StatusRuntimeException standaloneFailure() {
    return GrpcError.of(
        Status.FAILED_PRECONDITION,
        "this node is alone, and listens for no others: stop it, run swarmdnsd init, and start it"
            + " again");
  }

  /// Names another living primary and its control port, behind "ask a primary"; nothing where none
  /// is known.
  public String otherPrimaryHint(String node, Settings settings) {
    return alive(settings, Role.PRIMARY).stream()
        .map(GossipNodeState::metadata)
        .filter(other -> !other.getName().equals(node))
        .flatMap(other ->
            address(other.getSwarmHost(), other.getControlPort())
                .map(control -> ", such as " + other.getName() + " at " + control)
                .stream())
        .findFirst()
        .orElse("");
  }

  /// Where gossip of the living nodes listens.
  public List<HostPort> gossipAddresses(Settings settings) {
    return settings.nodes().keySet().stream()
        .map(gossipView::of)
        .flatMap(Optional::stream)
        .filter(GossipNodeState::alive)
        .map(GossipNodeState::metadata)
        .map(node -> address(node.getSwarmHost(), node.getPeerPort()))
        .flatMap(Optional::stream)
        .toList();
  }

  /// An address of metadata, which other nodes write.
  public static Optional<HostPort> address(String host, int port) {
    try {
      return Optional.of(new HostPort(host, port));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// A holder of a placement group, for [GroupQuorum].
  public GroupQuorum.Holder holder(String node, Role role) {
    return new GroupQuorum.Holder(
        node, role, isAlive(node), of(node).map(GossipNodeState::metadata));
  }
}
