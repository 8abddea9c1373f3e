package io.swarmdns.transport.core;

import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Collectors;

/// Addresses as operators write them: `192.0.2.1:53`, `[2001:db8::1]:53`.
public final class SocketAddressText {
  private SocketAddressText() {}

  public static String of(InetSocketAddress address) {
    var host = address.getAddress();
    if (host == null) {
      return address.toString(); // a name that was never resolved
    }
    String text = host.getHostAddress();
    return (host instanceof Inet6Address ? "[" + text + "]" : text) + ":" + address.getPort();
  }

  /// All of them, or `none`.
  public static String of(List<InetSocketAddress> addresses) {
    return addresses.isEmpty()
        ? "none"
        : addresses.stream().map(SocketAddressText::of).collect(Collectors.joining(" "));
  }
}
