package io.swarmdns.server.daemon;

import com.google.common.net.HostAndPort;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.proto.NodeMetadata;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The DNS addresses that the cluster's nodes advertise through gossip. As a predicate, tests
/// whether an address belongs to a node of this cluster.
record ClusterDnsAddresses(ClusterContext context) implements Predicate<ServerAddress> {
  @Override
  public boolean test(ServerAddress address) {
    return context.state().settings().nodes().keySet().stream()
        .flatMap(node -> context.peers().status(node).stream())
        .anyMatch(heard -> answersAt(heard.metadata(), address, context.name()));
  }

  /// Returns the DNS address of each live node, by node name. Omits nodes that advertise only a
  /// host name.
  Map<String, ServerAddress> liveAddresses() {
    var all = new TreeMap<String, ServerAddress>();
    for (var node : context.state().settings().nodes().keySet()) {
      context
          .peers()
          .status(node)
          .filter(Peers.PeerStatus::alive)
          .flatMap(heard -> address(heard.metadata()))
          .ifPresent(address -> all.put(node, address));
    }
    return all;
  }

  private Optional<ServerAddress> address(NodeMetadata node) {
    try {
      for (var text : node.getDnsAddressesList()) {
        var parts = HostAndPort.fromString(text);
        var advertised = InetAddress.ofLiteral(parts.getHost());
        var ip =
            !advertised.isAnyLocalAddress()
                ? advertised
                : node.getName().equals(context.name())
                    ? InetAddress.getLoopbackAddress()
                    : InetAddress.ofLiteral(node.getSwarmHost());
        return Optional.of(new ServerAddress(ip, parts.getPortOrDefault(0)));
      }
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // malformed gossip data, or a host name (not resolved here)
    }
    return Optional.empty();
  }

  /// @param self the name of this node
  static boolean answersAt(NodeMetadata node, ServerAddress address, String self) {
    return node.getDnsAddressesList().stream().anyMatch(text -> matches(text, node, address, self));
  }

  private static boolean matches(
      String text, NodeMetadata node, ServerAddress address, String self) {
    try {
      var parts = HostAndPort.fromString(text);
      if (parts.getPortOrDefault(0) != address.port()) {
        return false;
      }
      var ip = InetAddress.ofLiteral(parts.getHost());
      // A wildcard listener serves only its own address family.
      return ip.isAnyLocalAddress()
          ? ip.getClass() == address.ip().getClass() && hasAddress(node, address.ip(), self)
          : ip.equals(address.ip());
    } catch (IllegalArgumentException e) {
      return false; // another node advertised a malformed address
    }
  }

  /// Returns whether `ip` is known to belong to `node`. For this node, all local addresses count.
  /// For another node, only the address that it advertises for cluster traffic counts. A loopback
  /// address always counts, because any node may become the leader and connect to it.
  private static boolean hasAddress(NodeMetadata node, InetAddress ip, String self) {
    return ip.isLoopbackAddress()
        || (node.getName().equals(self) ? isLocalAddress(ip) : isLiteral(node.getSwarmHost(), ip));
  }

  private static boolean isLiteral(String host, InetAddress ip) {
    try {
      return InetAddress.ofLiteral(host).equals(ip);
    } catch (IllegalArgumentException e) {
      return false; // a host name, which is not resolved here
    }
  }

  private static boolean isLocalAddress(InetAddress ip) {
    try {
      return NetworkInterface.getByInetAddress(ip) != null;
    } catch (SocketException e) {
      return false;
    }
  }
}
