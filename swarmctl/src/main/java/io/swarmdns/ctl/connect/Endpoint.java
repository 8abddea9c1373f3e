package io.swarmdns.ctl.connect;

import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.system.text.HostAndPortParser;
import java.nio.file.Path;

/// The address of a node's admin service.
public sealed interface Endpoint {
  /// A TCP address, used with mutual TLS.
  record Tcp(String host, int port) implements Endpoint {
    @Override
    public String toString() {
      return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
  }

  /// A local Unix socket. The permissions of the socket file control access.
  record UnixSocket(Path path) implements Endpoint {
    @Override
    public String toString() {
      return path.toString();
    }
  }

  /// Parses `HOST:PORT`. An IPv6 address must be enclosed in brackets.
  static Endpoint parse(String text, String origin) {
    var address =
        HostAndPortParser.parse(text)
            .filter(it -> it.getPortOrDefault(0) > 0 && !it.getHost().isEmpty());
    if (address.isEmpty()) {
      throw CommandFailure.usage(
          ("%s: invalid address '%s'; expected HOST:PORT, such as"
                  + " 192.0.2.1:7530, ns1.example.org:7530 or [2001:db8::1]:7530")
              .formatted(origin, text));
    }
    return new Tcp(address.get().getHost(), address.get().getPort());
  }
}
