package io.swarmdns.server.daemon;

import io.swarmdns.peer.channel.HostResolver;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.zone.steer.AddressGuard;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests whether an address and port belong to a node's cluster traffic, HTTP API or metrics
/// endpoint. Nodes do not advertise the last two, so this node's port numbers are assumed for all.
final class ControlPorts implements Predicate<InetSocketAddress> {
  private final int swarmPort;
  private final Set<Integer> httpPorts;
  private final Supplier<List<NodeMetadata>> nodes;

  ControlPorts(Configuration configuration, Supplier<List<NodeMetadata>> nodes) {
    var api = configuration.api().port();
    var metrics = configuration.metrics();
    this.nodes = nodes;
    swarmPort = configuration.cluster().port();
    httpPorts =
        Stream.concat(
                api.addresses().stream().filter(_ -> api.enabled()),
                Stream.of(metrics.address()).filter(_ -> metrics.enabled()))
            .filter(listener -> !listener.getAddress().isLoopbackAddress())
            .map(InetSocketAddress::getPort)
            .collect(Collectors.toSet());
  }

  @Override
  public boolean test(InetSocketAddress socket) {
    boolean isHttp = httpPorts.contains(socket.getPort());
    if ((isHttp || AddressGuard.isControlPort(socket.getPort(), swarmPort))
        && isLocal(socket.getAddress())) {
      return true;
    }
    for (var node : nodes.get()) {
      boolean isSwarm = AddressGuard.isControlPort(socket.getPort(), node.getControlPort());
      // If a node advertises a host name, its cluster ports are refused at every address.
      if ((isSwarm || isHttp)
          && HostResolver.literal(node.getSwarmHost())
              .map(socket.getAddress()::equals)
              .orElse(isSwarm)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isLocal(InetAddress address) {
    try {
      return NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException _) {
      return true; // in doubt, refuse the check
    }
  }
}
