package io.swarmdns.transport.xdp;

import java.net.InetAddress;
import java.util.Arrays;

/// The destination of a route. Unlike a network of IPv4-mapped addresses, an IPv6 prefix never
/// contains an IPv4 prefix.
record IpPrefix(InetAddress address, int bits) {
  static IpPrefix parse(String text) {
    int slash = text.indexOf('/');
    return new IpPrefix(
        InetAddress.ofLiteral(text.substring(0, slash)),
        Integer.parseInt(text.substring(slash + 1)));
  }

  static IpPrefix host(InetAddress address) {
    return new IpPrefix(address, address.getAddress().length * Byte.SIZE);
  }

  boolean isHost() {
    return equals(host(address));
  }

  boolean contains(IpPrefix other) {
    if (bits > other.bits) {
      return false;
    }
    byte[] own = address.getAddress();
    byte[] others = other.address.getAddress();
    int whole = bits / Byte.SIZE;
    int rest = bits % Byte.SIZE;
    return own.length == others.length
        && Arrays.equals(own, 0, whole, others, 0, whole)
        && (rest == 0 || ((own[whole] ^ others[whole]) & 0xff) >> (Byte.SIZE - rest) == 0);
  }
}
