package io.swarmdns.server.config;

import io.swarmdns.zone.text.AddressText;
import io.swarmdns.zone.text.Prefix;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The `listen.proxy-protocol` section: the listeners and proxies that use the PROXY protocol.
public record ProxyProtocolSection(List<InetSocketAddress> addresses, List<Prefix> proxies) {
  static final ConfigSection SECTION =
      new ConfigSection(
          "listen.proxy-protocol",
          """
          PROXY protocol version 2 for UDP, TCP and TLS, with which a proxy such as dnsdist or
          HAProxy passes on the address of its client.\
          """);

  private static final ConfigKey<List<InetSocketAddress>> ADDRESSES =
      SECTION.list(
          "addresses",
          ValueTypes.listOf(ValueTypes.socketAddress(53), 0, 128),
          List.of(),
          """
          Entries of listen.addresses and tls.addresses on which the proxies must send a header.
          Empty: the PROXY protocol is disabled.\
          """);

  private static final ConfigKey<List<Prefix>> PROXIES =
      SECTION.list(
          "proxies",
          ValueTypes.listOf(ValueTypes.prefix(), 0, 64),
          List.of(),
          """
          Source addresses of the proxies. These hosts can claim any client address. Messages from
          other sources are treated as ordinary DNS.\
          """);

  static ProxyProtocolSection of(ConfigValues values) {
    return new ProxyProtocolSection(values.get(ADDRESSES), values.get(PROXIES));
  }

  /// Returns an error if only one key is set, if every host would be a proxy, or if an address is
  /// not a listener.
  static Optional<ConfigProblem> problem(ConfigValues values) {
    var section = of(values);
    if (section.addresses.isEmpty() != section.proxies.isEmpty()) {
      ConfigKey<?> given = section.proxies.isEmpty() ? ADDRESSES : PROXIES;
      ConfigKey<?> missing = section.proxies.isEmpty() ? PROXIES : ADDRESSES;
      return problem(
          values, given, "is set without '" + missing.path() + "'", "set both keys, or neither");
    }
    if (section.proxies.stream().anyMatch(network -> network.length() == 0)) {
      return problem(
          values,
          PROXIES,
          "contains a /0 network, so every client could claim any address",
          "list only the addresses of your proxies");
    }
    var listeners = new ArrayList<>(ListenSection.of(values).addresses());
    var tls = TlsSection.of(values);
    if (tls.enabled()) {
      listeners.addAll(tls.addresses());
    }
    return section.addresses.stream()
        .filter(address -> !listeners.contains(address))
        .findFirst()
        .flatMap(address ->
            problem(
                values,
                ADDRESSES,
                "contains " + text(address) + ", which is not a listener",
                "use entries of 'listen.addresses' or, if TLS is enabled, of 'tls.addresses': "
                    + String.join(
                        ", ", listeners.stream().map(ProxyProtocolSection::text).toList())));
  }

  private static String text(InetSocketAddress address) {
    String host = AddressText.of(address.getAddress());
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
  }

  private static Optional<ConfigProblem> problem(
      ConfigValues values, ConfigKey<?> key, String message, String advice) {
    return Optional.of(
        new ConfigProblem(values.location(key), "'" + key.path() + "' " + message, advice));
  }
}
