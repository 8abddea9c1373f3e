package io.swarmdns.server.config;

import java.net.InetSocketAddress;
import java.util.List;

/// DNS over QUIC.
public record DoqSection(boolean enabled, List<InetSocketAddress> addresses) {

  static final Section SECTION =
      new Section(
          "doq",
          "DNS over QUIC (RFC 9250), with the certificate under 'tls' and the limits under 'tcp'.");

  private static final Key<Boolean> ENABLED =
      SECTION.key("enabled", ValueTypes.flag(), "false", "Whether QUIC is answered.");

  private static final Key<List<InetSocketAddress>> ADDRESSES =
      SECTION.list(
          "addresses",
          ValueTypes.listOf(ValueTypes.socketAddress(853), 1, 64),
          List.of("0.0.0.0", "::"),
          "Addresses to answer on; a wildcard stands for those that there are at the start.");

  static DoqSection of(Values values) {
    return new DoqSection(values.get(ENABLED), values.get(ADDRESSES));
  }
}
