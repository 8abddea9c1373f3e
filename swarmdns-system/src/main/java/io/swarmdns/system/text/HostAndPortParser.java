package io.swarmdns.system.text;

import com.google.common.net.HostAndPort;
import java.util.Optional;

/// Splits `host`, `host:port` and `[IPv6 address]:port`. The host is not validated or resolved.
public final class HostAndPortParser {
  private HostAndPortParser() {}

  /// Returns empty if the brackets are misplaced, or the port is not a number from 0 to 65535.
  public static Optional<HostAndPort> parse(String text) {
    // Guava ignores an empty port, which is usually an unset variable.
    if (text.endsWith(":") && !text.endsWith("::")) {
      return Optional.empty();
    }
    try {
      // Templates put brackets around addresses of either family, but Guava expects IPv6 in them.
      return Optional.of(HostAndPort.fromString(text.replaceFirst("^\\[([^:\\]]*)](?=:|$)", "$1")));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
