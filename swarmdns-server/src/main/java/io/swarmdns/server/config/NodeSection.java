package io.swarmdns.server.config;

import java.nio.file.Path;
import java.time.Duration;

/// The `node` section: the node's name, data directory and shutdown delay.
public record NodeSection(String name, Path dataDirectory, Duration shutdownDelay) {
  static final ConfigSection SECTION =
      new ConfigSection("node", "Name, data directory and shutdown of this node.");

  private static final ConfigKey<String> NAME =
      SECTION.key(
          "name",
          ValueTypes.text(255),
          "",
          "Name of this node in logs and metrics. Empty: the host name.");
  private static final ConfigKey<Path> DATA_DIRECTORY =
      SECTION.key(
          "data-directory",
          ValueTypes.path(),
          "data",
          """
          Directory for all state of the node: its identity, the replicated log with the zones,
          backups and the zone image cache. Each node needs its own directory; a second node on
          the same directory does not start. If this file is in /etc/swarmdns, the default is
          /var/lib/swarmdns/data.\
          """);

  private static final ConfigKey<Duration> SHUTDOWN_DELAY =
      SECTION.key(
          "shutdown-delay",
          ValueTypes.duration(Duration.ZERO, Duration.ofMinutes(10)),
          "0s",
          """
          How long the node keeps working after SIGTERM while /ready and /serving return 503, so
          that load balancers stop sending queries first. The service manager must wait 30 seconds
          longer than this.\
          """);

  static NodeSection of(ConfigValues values) {
    return new NodeSection(
        values.get(NAME),
        values.path(DATA_DIRECTORY, SystemPaths::dataDirectory),
        values.get(SHUTDOWN_DELAY));
  }
}
