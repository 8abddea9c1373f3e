package io.swarmdns.peer.identity;

import io.swarmdns.system.text.HostAndPortParser;
import java.util.Optional;
import java.util.regex.Pattern;

/// A node's network address, written as `host:port` or `[IPv6 address]:port`. This class never
/// resolves host names.
///
/// @param host a host name or an IP address (IPv6 without brackets); at most 253 characters
/// @param port 1 to 65535
public record HostPort(String host, int port) {
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]{1,253}|[0-9A-Fa-f:.]{2,45}");

  public HostPort {
    if (!HOST.matcher(host).matches() || port < 1 || port > 65535) {
      throw new IllegalArgumentException(
          "an address needs a valid host and a port from 1 to 65535");
    }
  }

  /// Parses `host:port` or `[IPv6 address]:port`. Returns empty if the text is invalid.
  public static Optional<HostPort> parse(String text) {
    return HostAndPortParser.parse(text)
        .filter(it -> it.getPortOrDefault(0) > 0 && HOST.matcher(it.getHost()).matches())
        .map(it -> new HostPort(it.getHost(), it.getPort()));
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /// Returns whether the host is a loopback address, at which other machines cannot reach this
  /// node.
  public boolean isLoopback() {
    return isLoopback(host);
  }

  /// Returns whether the host is `localhost` or a loopback IP address.
  public static boolean isLoopback(String host) {
    return host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
  }
}
