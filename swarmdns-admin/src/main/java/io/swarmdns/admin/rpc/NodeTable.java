package io.swarmdns.admin.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.placement.GroupQuorum;
import io.swarmdns.authority.placement.NodeGroups;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.gossip.channel.CallFailure;
import io.swarmdns.gossip.identity.HostPort;
import io.swarmdns.proto.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The enrolled nodes together with what gossip has of them. Thread-safe.
public record NodeTable(NodeSightings sightings) {

  public Optional<NodeSighting> of(String node) {
    return sightings.of(node);
  }

  public boolean isAlive(String node) {
    return sightings.of(node).map(NodeSighting::alive).orElse(false);
  }

  /// Whether a node is alive and has caught up with a placement group.
  public boolean answersFor(String node, int group) {
    return sightings
        .of(node)
        .filter(NodeSighting::alive)
        .map(NodeSighting::metadata)
        .filter(metadata -> NodeGroups.answersFor(metadata, group))
        .isPresent();
  }

  /// The living nodes that are enrolled in this role, by name.
  public List<NodeSighting> alive(Settings settings, Role role) {
    var alive = new ArrayList<NodeSighting>();
    settings
        .nodes()
        .forEach((name, node) -> {
          if (node.getRole() == role) {
            sightings.of(name).filter(NodeSighting::alive).ifPresent(alive::add);
          }
        });
    return alive;
  }

  /// Whether a node listens for no others.
  public boolean isAlone(String node) {
    return sightings.of(node).filter(seen -> seen.metadata().getControlPort() == 0).isPresent();
  }

  /// What a node says that is alone, and asked to let somebody in.
  public static StatusRuntimeException alone() {
    return CallFailure.of(
        Status.FAILED_PRECONDITION,
        "this node is alone, and listens for no others: stop it, run swarmdnsd init, and start it"
            + " again");
  }

  /// Names another living primary and its control port, behind "ask a primary"; nothing where none
  /// is known.
  public String primaryBeside(String node, Settings settings) {
    return alive(settings, Role.PRIMARY).stream()
        .map(NodeSighting::metadata)
        .filter(other -> !other.getName().equals(node))
        .flatMap(other ->
            address(other.getSwarmHost(), other.getControlPort())
                .map(control -> ", such as " + other.getName() + " at " + control)
                .stream())
        .findFirst()
        .orElse("");
  }

  /// Where gossip of the living nodes listens.
  public List<HostPort> gossip(Settings settings) {
    return settings.nodes().keySet().stream()
        .map(sightings::of)
        .flatMap(Optional::stream)
        .filter(NodeSighting::alive)
        .map(NodeSighting::metadata)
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
    return new GroupQuorum.Holder(node, role, isAlive(node), of(node).map(NodeSighting::metadata));
  }
}
