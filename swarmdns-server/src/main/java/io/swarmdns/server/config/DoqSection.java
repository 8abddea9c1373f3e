package io.swarmdns.server.config;

import java.net.InetSocketAddress;
import java.util.List;

/// DNS over QUIC.
public record DoqSection(boolean enabled, List<InetSocketAddress> addresses) {

  static final ConfigSection SECTION =
      new ConfigSection(
          "doq",
          "DNS over QUIC (RFC 9250), with the certificate under 'tls' and the limits under 'tcp'.");

  private static final ConfigKey<Boolean> ENABLED =
      SECTION.key("enabled", ValueTypes.flag(), "false", "Whether QUIC is answered.");

  private static final ConfigKey<List<InetSocketAddress>> ADDRESSES =
      SECTION.list(
          "addresses",
          ValueTypes.listOf(ValueTypes.socketAddress(853), 1, 64),
          List.of("0.0.0.0", "::"),
          "Addresses to answer on; a wildcard stands for those that there are at the start.");

  static DoqSection of(ConfigValues values) {
    return new DoqSection(values.get(ENABLED), values.get(ADDRESSES));
  }
}
