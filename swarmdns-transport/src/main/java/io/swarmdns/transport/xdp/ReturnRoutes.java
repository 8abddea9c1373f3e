package io.swarmdns.transport.xdp;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Derives from the kernel's tables which queries one interface can answer directly.
///
/// A source address has a next hop only if its route leaves through the interface. This is strict
/// reverse path filtering (RFC 3704 §2.2), so a forged loopback, local or internal source address
/// still meets the kernel's filters.
final class ReturnRoutes {
  /// Unspecified, loopback, IPv4-mapped, IPv6 link-local, multicast and broadcast addresses.
  private static final List<IpPrefix> RESERVED =
      Stream.of("0.0.0.0/8", "127.0.0.0/8", "224.0.0.0/3", "::/80", "fe80::/10", "ff00::/8")
          .map(IpPrefix::parse)
          .toList();

  /// As on the UDP sockets, IPv6 packets never exceed the minimum MTU (RFC 8200 §5).
  private static final int V6_MTU = 1280;

  record NextHop(long mac, int mtu, boolean isGateway) {
    /// Passes the query to the kernel.
    static final NextHop KERNEL = new NextHop(0, 0, false);
  }

  private final NetworkLink link;
  private final Map<InetAddress, NetworkLink.Neighbor> neighbors;
  private final List<InetAddress> localAddresses = new ArrayList<>();
  private final List<IpPrefix> excluded = new ArrayList<>(RESERVED);

  /// The routes to other hosts in order of precedence: longest prefix, then lowest metric.
  private final List<KernelRoute> remote = new ArrayList<>();

  ReturnRoutes(
      NetworkLink link,
      List<KernelRoute> routes,
      Map<InetAddress, NetworkLink.Neighbor> neighbors) {
    this.link = link;
    this.neighbors = neighbors;
    for (var route : routes) {
      var prefix = route.prefix();
      if (route.kind() == KernelRoute.Kind.REMOTE) {
        remote.add(route);
      } else {
        excluded.add(prefix);
      }
      if (route.kind() == KernelRoute.Kind.LOCAL && prefix.isHost() && !covers(RESERVED, prefix)) {
        localAddresses.add(prefix.address());
      }
    }
    remote.removeIf(route -> covers(excluded, route.prefix()));
    remote.sort(
        Comparator.<KernelRoute>comparingInt(route -> -route.prefix().bits())
            .thenComparingLong(KernelRoute::metric));
  }

  /// Returns the unicast addresses of this host, on any of its interfaces.
  List<InetAddress> localAddresses() {
    return localAddresses;
  }

  boolean usesInterface() {
    return remote.stream().flatMap(this::paths).findAny().isPresent();
  }

  List<InetAddress> staleGateways() {
    return remote.stream()
        .flatMap(this::paths)
        .flatMap(path -> path.gateway().stream())
        .distinct()
        .filter(gateway -> neighbor(gateway).filter(NetworkLink.Neighbor::isStale).isPresent())
        .toList();
  }

  /// Returns the table for a longest prefix match on the source address of a query.
  Map<IpPrefix, NextHop> nextHops() {
    var hops = new HashMap<IpPrefix, NextHop>();
    excluded.forEach(prefix -> hops.put(prefix, NextHop.KERNEL));
    remote.forEach(route -> hops.putIfAbsent(route.prefix(), gatewayOf(route)));
    neighbors.forEach((address, neighbor) -> {
      var host = IpPrefix.host(address);
      onLinkRoute(host)
          .ifPresent(route -> hops.put(host, new NextHop(neighbor.mac(), mtu(route), false)));
    });
    return hops;
  }

  private NextHop gatewayOf(KernelRoute route) {
    return paths(route)
        .flatMap(path -> path.gateway().flatMap(this::neighbor).stream())
        .map(gateway -> new NextHop(gateway.mac(), mtu(route), true))
        .findFirst()
        .orElse(NextHop.KERNEL);
  }

  private Optional<KernelRoute> onLinkRoute(IpPrefix host) {
    return remote.stream()
        .filter(route -> route.prefix().contains(host))
        .findFirst()
        .filter(route -> paths(route).anyMatch(path -> path.gateway().isEmpty()))
        .filter(_ -> !covers(excluded, host));
  }

  private Optional<NetworkLink.Neighbor> neighbor(InetAddress address) {
    return Optional.ofNullable(neighbors.get(address));
  }

  private Stream<KernelRoute.Path> paths(KernelRoute route) {
    return route.paths().stream().filter(path -> path.interfaceIndex() == link.index());
  }

  private int mtu(KernelRoute route) {
    int limit = route.prefix().address() instanceof Inet4Address ? UdpFrame.MTU_MAX : V6_MTU;
    return Math.min(limit, Math.min(link.mtu(), route.mtu()));
  }

  private static boolean covers(List<IpPrefix> prefixes, IpPrefix prefix) {
    return prefixes.stream().anyMatch(each -> each.contains(prefix));
  }
}
