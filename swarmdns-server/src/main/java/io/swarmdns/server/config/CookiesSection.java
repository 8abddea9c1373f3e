package io.swarmdns.server.config;

import java.nio.file.Path;
import java.util.Optional;

/// DNS cookies.
public record CookiesSection(boolean enabled, Optional<Path> secretFile) {
  static final ConfigSection SECTION =
      new ConfigSection("cookies", "DNS cookies (RFC 7873, RFC 9018).");

  private static final ConfigKey<Boolean> ENABLED =
      SECTION.key(
          "enabled",
          ValueTypes.flag(),
          "true",
          """
          Whether clients that send a cookie get one. A client with a valid one is not
          rate limited.\
          """);
  private static final ConfigKey<Optional<Path>> SECRET_FILE =
      SECTION.key(
          "secret-file",
          ValueTypes.optionalPath(),
          "",
          """
          File of secrets, 32 hexadecimal digits a line: the first makes cookies, all
          are accepted, so that a new one can be rolled out to all nodes of an anycast
          address before it is used. Read again on SIGHUP. Empty: the nodes of a swarm
          share secrets and change them weekly; a node alone makes one at each start.\
          """);

  static CookiesSection of(ConfigValues values) {
    return new CookiesSection(values.get(ENABLED), values.optionalPath(SECRET_FILE));
  }
}
