package io.swarmdns.server.config;

import io.swarmdns.zone.text.Prefix;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The `geo` section: the database that locates clients for steering policies.
public record GeoSection(Optional<Path> database, List<Prefix> clientSubnetFrom) {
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

  private static final ConfigKey<List<Prefix>> CLIENT_SUBNET_FROM =
      SECTION.list(
          "client-subnet-from",
          ValueTypes.listOf(ValueTypes.prefix(), 0, 4096),
          List.of("0.0.0.0/0", "::/0"),
"""
Resolvers whose EDNS Client Subnet option is used for steering. Other queries are steered by
their source address. Empty: the option is never used. Use the same value on all nodes.\
""");

  static GeoSection of(ConfigValues values) {
    return new GeoSection(values.optionalPath(DATABASE), values.get(CLIENT_SUBNET_FROM));
  }
}
