package io.swarmdns.server.config;

import java.nio.file.Path;
import java.util.Optional;

/// The `geo` section: the database that locates clients for steering policies.
public record GeoSection(Optional<Path> database) {
  static final ConfigSection SECTION =
      new ConfigSection("geo", "Geolocation of clients for steering policies.");

  private static final ConfigKey<Optional<Path>> DATABASE =
      SECTION.key(
          "database",
          ValueTypes.optionalPath(),
          "",
          """
          MMDB file that maps networks to continents, countries and subdivisions. The file is
          reloaded when it changes. Use the same file on all nodes. Empty: geographic conditions
          match no client.\
          """);

  static GeoSection of(ConfigValues values) {
    return new GeoSection(values.optionalPath(DATABASE));
  }
}
