package io.swarmdns.server.config;

import java.net.InetSocketAddress;
import java.util.List;

/// The `alias` section: the resolvers for host names outside the cluster.
public record AliasSection(List<InetSocketAddress> resolvers) {
  static final ConfigSection SECTION =
      new ConfigSection("alias", "Resolution of host names outside the cluster.");

  private static final ConfigKey<List<InetSocketAddress>> RESOLVERS =
      SECTION.list(
          "resolvers",
          ValueTypes.listOf(ValueTypes.serverAddress(), 0, 8),
          List.of(),
          """
          Recursive resolvers for the targets of ALIAS records and for host names in health checks.
          Empty: the resolvers in /etc/resolv.conf.\
          """);

  static AliasSection of(ConfigValues values) {
    return new AliasSection(values.get(RESOLVERS));
  }
}
