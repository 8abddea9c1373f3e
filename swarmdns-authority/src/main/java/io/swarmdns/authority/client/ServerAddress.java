package io.swarmdns.authority.client;

import io.swarmdns.system.text.HostAndPortParser;
import io.swarmdns.zone.text.AddressText;
import io.swarmdns.zone.text.Prefix;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/// The IP address and port of a DNS server, written as `192.0.2.53:53` or `[2001:db8::53]:53` in
/// commands and settings.
public record ServerAddress(InetAddress ip, int port) {
  public static final int DNS_PORT = 53;

  private static final int PORT_MAX = 65_535;

  /// The default port for DNS over TLS (RFC 7858).
  public static final int TLS_PORT = 853;

  /// Parses an IP address with an optional port. Host names are not resolved.
  ///
  /// @throws IllegalArgumentException if the text is not a valid server address
  public static ServerAddress parse(String text) {
    return parse(text, DNS_PORT);
  }

  /// @param defaultPort the port to use if the text has none
  public static ServerAddress parse(String text, int defaultPort) {
    var address = HostAndPortParser.parse(text).orElseThrow(ServerAddress::notAnAddress);
    return new ServerAddress(ip(address.getHost()), address.getPortOrDefault(defaultPort));
  }

  private static InetAddress ip(String text) {
    // The scope of an IPv6 address names an interface of one node.
    if (text.contains("%")) {
      throw notAnAddress();
    }
    try {
      return Prefix.address(text);
    } catch (IllegalArgumentException e) {
      throw notAnAddress();
    }
  }

  private static IllegalArgumentException notAnAddress() {
    return new IllegalArgumentException(
        "expected an IP address with an optional port up to 65535, such as"
            + " 192.0.2.53, 192.0.2.53:5353 or [2001:db8::53]:53");
  }

  public ServerAddress {
    if (port < 1 || port > PORT_MAX) {
      throw new IllegalArgumentException("the port must be between 1 and " + PORT_MAX);
    }
    if (ip.isAnyLocalAddress() || ip.isMulticastAddress()) {
      throw new IllegalArgumentException(
          AddressText.of(ip)
              + " is a wildcard or multicast address and cannot be used as a server address");
    }
  }

  public InetSocketAddress socket() {
    return new InetSocketAddress(ip, port);
  }

  /// Formats the address for messages, omitting the port if it is 53.
  public String shortText() {
    return port == DNS_PORT ? AddressText.of(ip) : toString();
  }

  @Override
  public String toString() {
    String text = AddressText.of(ip);
    return (ip instanceof Inet6Address ? "[" + text + "]" : text) + ":" + port;
  }
}
