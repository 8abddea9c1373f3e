package io.swarmdns.server.daemon;

import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.cluster.node.Peers;
import io.swarmdns.cluster.node.ClusterContext;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Where the nodes of the swarm answer queries, as they say themselves.
record OwnServers(ClusterContext parts) implements Predicate<ServerAddress> {
  @Override
  public boolean test(ServerAddress address) {
    return parts.state().settings().nodes().keySet().stream()
        .flatMap(node -> parts.peers().status(node).stream())
        .anyMatch(heard -> answersAt(heard.metadata(), address));
  }

  /// Where living nodes answer, by name, as far as they say a number.
  Map<String, ServerAddress> living() {
    var all = new TreeMap<String, ServerAddress>();
    for (var node : parts.state().settings().nodes().keySet()) {
      parts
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
        int colon = text.lastIndexOf(':');
        var said = literal(text.substring(0, colon));
        var ip =
            !said.isAnyLocalAddress()
                ? said
                : node.getName().equals(parts.name())
                    ? InetAddress.getLoopbackAddress()
                    : literal(node.getSwarmHost());
        return Optional.of(new ServerAddress(ip, Integer.parseInt(text.substring(colon + 1))));
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      return Optional.empty(); // other nodes write it; names are not looked up for this
    }
    return Optional.empty();
  }

  private boolean answersAt(NodeMetadata node, ServerAddress address) {
    return node.getDnsAddressesList().stream().anyMatch(text -> isAt(text, node, address));
  }

  private boolean isAt(String text, NodeMetadata node, ServerAddress address) {
    int colon = text.lastIndexOf(':');
    if (colon < 0 || !text.substring(colon + 1).equals(Integer.toString(address.port()))) {
      return false;
    }
    try {
      var ip = literal(text.substring(0, colon));
      return ip.isAnyLocalAddress() ? isOf(node, address.ip()) : ip.equals(address.ip());
    } catch (IllegalArgumentException e) {
      return false; // other nodes write it
    }
  }

  /// Whether a machine has an address, as far as is known here.
  private boolean isOf(NodeMetadata node, InetAddress ip) {
    return node.getName().equals(parts.name())
        ? isOfThisMachine(ip)
        : isLiteral(node.getSwarmHost(), ip);
  }

  private static boolean isLiteral(String host, InetAddress ip) {
    try {
      return literal(host).equals(ip);
    } catch (IllegalArgumentException e) {
      return false; // a name: it is not looked up for this
    }
  }

  private static InetAddress literal(String text) {
    return InetAddress.ofLiteral(text.replaceAll("[\\[\\]]", ""));
  }

  private static boolean isOfThisMachine(InetAddress ip) {
    try {
      return NetworkInterface.getByInetAddress(ip) != null;
    } catch (SocketException e) {
      return false;
    }
  }
}
