package io.swarmdns.ctl.peer;

import com.google.common.net.HostAndPort;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SwarmStatus;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/// The address at which other servers reach a node's DNS service.
public record NodeDnsAddress(String ip, int port) {
  private static final int DEFAULT_PORT = 53;

  /// Returns the DNS addresses of all nodes except witnesses, ordered by node name.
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

  /// Parses a listen address. A wildcard address is replaced by the host that the node uses for
  /// cluster traffic.
  private static NodeDnsAddress parse(String text, NodeMetadata node) {
    var address = HostAndPort.fromString(text);
    boolean isWildcard = InetAddress.ofLiteral(address.getHost()).isAnyLocalAddress();
    return new NodeDnsAddress(
        isWildcard ? node.getSwarmHost() : address.getHost(), address.getPort());
  }

  private boolean isLoopback() {
    return ip.startsWith("127.") || ip.equals("::1");
  }

  /// Returns whether [#ip] is a literal IP address, and neither a host name nor a wildcard address.
  /// The configurations of other DNS servers do not accept host names.
  public boolean isLiteral() {
    try {
      return !InetAddress.ofLiteral(ip).isAnyLocalAddress();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /// Formats the address. The port is omitted if it is 53.
  ///
  /// @param mark the separator between the address and the port
  public String text(String mark) {
    return port == DEFAULT_PORT ? ip : ip + mark + port;
  }
}
