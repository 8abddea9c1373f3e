package io.swarmdns.server.config;

import java.nio.file.Path;

/// The node itself.
public record NodeSection(String name, Path dataDirectory) {
  static final ConfigSection SECTION = new ConfigSection("node", "This node.");

  private static final ConfigKey<String> NAME =
      SECTION.key(
          "name",
          ValueTypes.text(255),
          "",
          "The node's name in logs and metrics; empty: the host's name.");
  private static final ConfigKey<Path> DATA_DIRECTORY =
      SECTION.key(
          "data-directory",
          ValueTypes.path(),
          "data",
          """
          Where the node keeps all that it has: its identity, its log with the zones, backups,
          the image of zone files. One directory per node; a second node on it is refused. With
          this file in /etc/swarmdns the default is /var/lib/swarmdns/data.\
          """);

  static NodeSection of(ConfigValues values) {
    return new NodeSection(
        values.get(NAME), values.path(DATA_DIRECTORY, SystemPaths::dataDirectory));
  }
}
