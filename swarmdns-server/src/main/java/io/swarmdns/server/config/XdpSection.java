package io.swarmdns.server.config;

import java.util.List;

/// The `listen.xdp` section: the network interfaces that use AF_XDP.
public record XdpSection(List<String> interfaces, boolean zeroCopy) {
  static final ConfigSection SECTION =
      new ConfigSection(
          "listen.xdp",
          "AF_XDP (Linux): faster UDP that bypasses the kernel's network stack. See docs/xdp.md.");

  private static final ConfigKey<List<String>> INTERFACES =
      SECTION.list(
          "interfaces",
          ValueTypes.listOf(ValueTypes.text(15), 0, 64),
          List.of(),
          """
          Network interfaces on which UDP queries for listen.addresses are answered through XDP.
          Firewalls and tcpdump do not see these packets. Empty: XDP is disabled.\
          """);
  private static final ConfigKey<Boolean> ZERO_COPY =
      SECTION.key(
          "zero-copy",
          ValueTypes.flag(),
          "true",
          """
          Whether to use zero-copy mode if the driver supports it. false forces copy mode, which
          is slower but avoids faults in the zero-copy code of a driver.\
          """);

  static XdpSection of(ConfigValues values) {
    return new XdpSection(values.get(INTERFACES), values.get(ZERO_COPY));
  }
}
