package io.swarmdns.transport.probe;

import io.swarmdns.zone.steer.HealthCheck;
import java.util.regex.Pattern;

/// The host that a probe names in its request.
///
/// @param name the name for TLS: a host name without the final dot, or an IP address without
///   brackets
/// @param header the value of the Host header (RFC 9110 §7.2)
record ProbeHost(String name, String header) {
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d+)");

  /// Uses the check's host, which may include a port, or else the target.
  static ProbeHost of(HealthCheck check, String target) {
    var host = check.host().isEmpty() ? target : check.host();
    int defaultPort = check.protocol() == HealthCheck.Protocol.HTTPS ? 443 : 80;
    var port = check.port() == defaultPort ? "" : ":" + check.port();
    var parts = WITH_PORT.matcher(host);
    if (parts.matches()) {
      host = parts.group(1);
      port = ":" + parts.group(2);
    }
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    } else if (host.endsWith(".")) {
      host = host.substring(0, host.length() - 1);
    }
    return new ProbeHost(
        check.serverName().isEmpty() ? host : check.serverName(),
        (host.contains(":") ? "[" + host + "]" : host) + port);
  }
}
