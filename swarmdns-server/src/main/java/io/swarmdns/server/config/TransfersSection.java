package io.swarmdns.server.config;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// What this node does as a client of other DNS servers.
public record TransfersSection(List<InetAddress> sourceAddresses) {
  static final ConfigSection SECTION =
      new ConfigSection("transfers", "Zones that go to other DNS servers and come from them.");

  private static final ConfigKey<List<InetAddress>> SOURCE_ADDRESSES =
      SECTION.list(
          "source-addresses",
          ValueTypes.listOf(ValueTypes.address(), 0, 2),
          List.of(),
          """
          Where this node's messages to secondaries and primaries come from, which accept them from
          known addresses: at most one of IPv4 and one of IPv6. None: the system chooses.\
          """);

  static TransfersSection of(ConfigValues values) {
    return new TransfersSection(values.get(SOURCE_ADDRESSES));
  }

  /// What is wrong with the keys together.
  static Optional<ConfigProblem> problem(ConfigValues values) {
    var families = new HashSet<Class<?>>();
    boolean alike =
        values.get(SOURCE_ADDRESSES).stream().anyMatch(each -> !families.add(each.getClass()));
    return alike
        ? Optional.of(
            new ConfigProblem(
                values.location(SOURCE_ADDRESSES),
                "'" + SOURCE_ADDRESSES.path() + "' has two addresses of one kind",
                "keep one of IPv4 and one of IPv6"))
        : Optional.empty();
  }
}
