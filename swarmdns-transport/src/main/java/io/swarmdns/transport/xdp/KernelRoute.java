package io.swarmdns.transport.xdp;

import io.swarmdns.transport.core.LinuxAddress;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An entry of the kernel's `local` or `main` routing table.
///
/// @param mtu the MTU of the route, or [Integer#MAX_VALUE] if it has none
/// @param paths the usable next hops; empty for a route that only the kernel can apply, such as a
///   blackhole or a tunnel
record KernelRoute(IpPrefix prefix, Kind kind, long metric, int mtu, List<Path> paths) {
  private static final int RTM_GETROUTE = 26;
  private static final int RTM_GETRULE = 34;

  // struct rtmsg and struct fib_rule_hdr
  private static final int HEADER_BYTES = 12;
  private static final int PREFIX_BITS_AT = 1;
  private static final int SOURCE_BITS_AND_TOS_AT = 2;
  private static final int TABLE_AT = 4;
  private static final int TYPE_AT = 7;
  private static final int FLAGS_AT = 8;
  private static final int TABLE_DEFAULT = 253;
  private static final int TABLE_MAIN = 254;
  private static final int TABLE_LOCAL = 255;
  private static final int RTN_UNICAST = 1;
  private static final int RTN_LOCAL = 2;
  private static final int RTM_F_CLONED = 0x200;
  private static final int RTA_DST = 1;
  private static final int RTA_OIF = 4;
  private static final int RTA_GATEWAY = 5;
  private static final int RTA_PRIORITY = 6;
  private static final int RTA_METRICS = 8;
  private static final int RTA_MULTIPATH = 9;
  private static final int RTA_VIA = 18;
  private static final int RTA_ENCAP = 22;
  private static final int RTAX_MTU = 2;

  // struct rtnexthop
  private static final int HOP_BYTES = 8;
  private static final int HOP_FLAGS_AT = 2;
  private static final int HOP_INDEX_AT = 4;
  private static final int RTNH_F_DEAD = 1;

  enum Kind {
    /// Addresses of this host.
    LOCAL,
    /// Other destinations that override ordinary routes, such as broadcast addresses.
    SPECIAL,
    REMOTE
  }

  /// @param gateway empty if the destination is on the link
  record Path(int interfaceIndex, Optional<InetAddress> gateway) {}

  /// Reads the IPv4 and IPv6 routes.
  ///
  /// @throws IOException if a policy rule could select a route of another table
  static List<KernelRoute> readAll() throws IOException {
    for (var rule : dump(RTM_GETRULE)) {
      if (table(rule) < TABLE_DEFAULT) {
        throw new IOException("the host uses policy routing (ip rule)");
      }
    }
    var routes = new ArrayList<KernelRoute>();
    for (var route : dump(RTM_GETROUTE)) {
      if (table(route) >= TABLE_MAIN && (route.getInt(FLAGS_AT) & RTM_F_CLONED) == 0) {
        routes.add(parse(route));
      }
    }
    return routes;
  }

  private static List<ByteBuffer> dump(int type) throws IOException {
    return Netlink.request(type, Netlink.DUMP, Struct.buffer(HEADER_BYTES)).stream()
        .filter(body -> body.get(0) == LinuxAddress.AF_INET || body.get(0) == LinuxAddress.AF_INET6)
        .toList();
  }

  private static KernelRoute parse(ByteBuffer route) throws IOException {
    var attributes = Netlink.attributes(route, HEADER_BYTES);
    var any = Struct.buffer(route.get(0) == LinuxAddress.AF_INET ? 4 : 16);
    var destination = address(attributes.getOrDefault(RTA_DST, any), 0);
    var metrics = Netlink.attributes(attributes.getOrDefault(RTA_METRICS, Struct.buffer(0)), 0);
    return new KernelRoute(
        new IpPrefix(destination, Byte.toUnsignedInt(route.get(PREFIX_BITS_AT))),
        kindOf(route),
        Integer.toUnsignedLong(number(attributes.get(RTA_PRIORITY), 0)),
        number(metrics.get(RTAX_MTU), Integer.MAX_VALUE),
        route.get(TYPE_AT) == RTN_UNICAST ? pathsOf(route, attributes) : List.of());
  }

  private static Kind kindOf(ByteBuffer route) {
    if (route.get(TYPE_AT) == RTN_LOCAL) {
      return Kind.LOCAL;
    }
    boolean isConditional = route.getShort(SOURCE_BITS_AND_TOS_AT) != 0;
    return isConditional || table(route) == TABLE_LOCAL ? Kind.SPECIAL : Kind.REMOTE;
  }

  private static List<Path> pathsOf(ByteBuffer route, Map<Integer, ByteBuffer> attributes)
      throws IOException {
    var multipath = attributes.get(RTA_MULTIPATH);
    if (multipath == null) {
      return usablePath(number(attributes.get(RTA_OIF), 0), route.getInt(FLAGS_AT), attributes);
    }
    var paths = new ArrayList<Path>();
    for (var hop : Netlink.split(multipath, 0)) {
      var nested = Netlink.attributes(hop, HOP_BYTES);
      paths.addAll(usablePath(hop.getInt(HOP_INDEX_AT), hop.get(HOP_FLAGS_AT), nested));
    }
    return paths;
  }

  private static List<Path> usablePath(int index, int flags, Map<Integer, ByteBuffer> attributes)
      throws IOException {
    if ((flags & RTNH_F_DEAD) != 0 || attributes.containsKey(RTA_ENCAP)) {
      return List.of();
    }
    var via = attributes.get(RTA_VIA); // an IPv6 gateway of an IPv4 route, after its family
    if (via != null) {
      return List.of(new Path(index, Optional.of(address(via, Short.BYTES))));
    }
    var gateway = attributes.get(RTA_GATEWAY);
    return List.of(
        new Path(index, gateway == null ? Optional.empty() : Optional.of(address(gateway, 0))));
  }

  /// Decodes the rest of an attribute. An IPv4-mapped address remains an IPv6 address.
  static InetAddress address(ByteBuffer attribute, int from) throws IOException {
    byte[] bytes = new byte[attribute.limit() - from];
    attribute.get(from, bytes);
    return bytes.length == 4
        ? InetAddress.getByAddress(bytes)
        : Inet6Address.getByAddress(null, bytes, -1);
  }

  private static int table(ByteBuffer header) {
    return Byte.toUnsignedInt(header.get(TABLE_AT));
  }

  private static int number(@Nullable ByteBuffer attribute, int otherwise) {
    return attribute == null ? otherwise : attribute.getInt(0);
  }
}
