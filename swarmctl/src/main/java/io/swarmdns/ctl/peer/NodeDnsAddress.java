package io.swarmdns.ctl.peer;

import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/// Where a node answers queries, as others reach it.
public record NodeDnsAddress(String ip, int port) {
  private static final int DEFAULT_PORT = 53;

  /// All nodes that answer queries, in the order of their names.
  public static List<NodeDnsAddress> of(SwarmStatus status) {
    return status.getNodesList().stream()
        .filter(node -> node.getRole() != Role.WITNESS)
        .map(NodeStatus::getMetadata)
        .flatMap(NodeDnsAddress::of)
        .distinct()
        .toList();
  }

  private static Stream<NodeDnsAddress> of(NodeMetadata node) {
    var all = node.getDnsAddressesList().stream().map(text -> parse(text, node)).toList();
    var forOthers = all.stream().filter(address -> !address.isLoopback()).toList();
    return (forOthers.isEmpty() ? all : forOthers).stream();
  }

  /// A node that listens everywhere is reached where the other nodes reach it.
  private static NodeDnsAddress parse(String text, NodeMetadata node) {
    int colon = text.lastIndexOf(':');
    var ip = text.substring(0, colon).replaceAll("[\\[\\]]", "");
    boolean isWildcard = InetAddress.ofLiteral(ip).isAnyLocalAddress();
    return new NodeDnsAddress(
        isWildcard ? node.getSwarmHost() : ip, Integer.parseInt(text.substring(colon + 1)));
  }

  private boolean isLoopback() {
    return ip.startsWith("127.") || ip.equals("::1");
  }

  /// Whether it is an address, and not a name, which configurations do not take.
  public boolean isLiteral() {
    try {
      return !InetAddress.ofLiteral(ip).isAnyLocalAddress();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /// @param mark what stands between the address and a port that is not the usual one
  public String text(String mark) {
    return port == DEFAULT_PORT ? ip : ip + mark + port;
  }
}
