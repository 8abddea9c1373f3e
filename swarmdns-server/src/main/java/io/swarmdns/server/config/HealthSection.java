package io.swarmdns.server.config;

import io.swarmdns.zone.text.Prefix;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The `health` section: settings for the health checks that this node runs.
public record HealthSection(List<Prefix> allowNetworks, Optional<Path> caFile) {
  static final ConfigSection SECTION =
      new ConfigSection("health", "Health checks of the targets in pools.");

  private static final ConfigKey<List<Prefix>> ALLOW_NETWORKS =
      SECTION.list(
          "allow-networks",
          ValueTypes.listOf(ValueTypes.prefix(), 0, 256),
          List.of(),
          """
          Networks in which health checks may connect to any address and port. Elsewhere, checks of
          loopback, link-local and multicast addresses and of the cluster's control ports are
          refused. Checks created with a zone-scoped key never reach more than public addresses.
          Use the same value on all nodes.\
          """);
  private static final ConfigKey<Optional<Path>> CA_FILE =
      SECTION.key(
          "ca-file",
          ValueTypes.optionalPath(),
          "",
          """
          PEM file with the CAs that verify the certificates of targets in TLS and HTTPS checks.
          Empty: the system's CAs.\
          """);

  static HealthSection of(ConfigValues values) {
    return new HealthSection(values.get(ALLOW_NETWORKS), values.optionalPath(CA_FILE));
  }
}
