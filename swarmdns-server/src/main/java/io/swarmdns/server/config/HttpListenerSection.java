package io.swarmdns.server.config;

import io.swarmdns.zone.text.Prefix;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Where one of the three services by HTTP listens, and for whom.
///
/// @param certificate empty: that of DNS over TLS
public record HttpListenerSection(
    boolean enabled,
    List<InetSocketAddress> addresses,
    List<Prefix> allow,
    List<Prefix> proxies,
    Tls tls,
    Optional<Path> certificate,
    Optional<Path> privateKey) {

  /// Whether connections are encrypted.
  public enum Tls {
    AUTO,
    ALWAYS,
    NEVER
  }

  static final Keys DYNDNS =
      new Keys(
          new ConfigSection(
              "dyndns", "/nic/update, by which routers set their addresses (dyndns2)."),
          8245,
          List.of("0.0.0.0", "::"));

  static final Keys DOH =
      new Keys(
          new ConfigSection(
              "doh", "DNS over HTTPS (RFC 8484), at /dns-query. The limits under 'tcp' count."),
          443,
          List.of("0.0.0.0", "::"));

  public boolean isEncrypted() {
    return tls == Tls.ALWAYS
        || tls == Tls.AUTO
            && (certificate.isPresent()
                || !addresses.stream().allMatch(each -> each.getAddress().isLoopbackAddress()));
  }

  /// The keys that each of these sections has.
  static final class Keys {
    final ConfigSection section;
    private final ConfigKey<Boolean> enabled;
    private final ConfigKey<List<InetSocketAddress>> addresses;
    private final ConfigKey<List<Prefix>> allow;
    private final ConfigKey<List<Prefix>> proxies;
    private final ConfigKey<Tls> tls;
    private final ConfigKey<Optional<Path>> certificate;
    private final ConfigKey<Optional<Path>> privateKey;

    Keys(ConfigSection section, int port, List<String> usualAddresses) {
      this.section = section;
      enabled = section.key("enabled", ValueTypes.flag(), "false", "Whether it is answered.");
      addresses =
          section.list(
              "addresses",
              ValueTypes.listOf(ValueTypes.socketAddress(port), 1, 64),
              usualAddresses,
              "Addresses to listen on.");
      allow =
          section.list(
              "allow",
              ValueTypes.listOf(ValueTypes.prefix(), 1, 1024),
              List.of("0.0.0.0/0", "::/0"),
              "Networks that clients may be in.");
      proxies =
          section.list(
              "proxies",
              ValueTypes.listOf(ValueTypes.prefix(), 0, 1024),
              List.of(),
              "Networks of proxies, whose X-Forwarded-For says who the client is.");
      tls =
          section.key(
              "tls",
              ValueTypes.choice(Tls.class),
              "auto",
              "Whether it is HTTPS; auto: unless it is on loopback alone, without a certificate.");
      certificate =
          section.key(
              "certificate", ValueTypes.optionalPath(), "", "As tls.certificate. Empty: that one.");
      privateKey = section.key("private-key", ValueTypes.optionalPath(), "", "As tls.private-key.");
    }

    HttpListenerSection of(ConfigValues values) {
      return new HttpListenerSection(
          values.get(enabled),
          values.get(addresses),
          values.get(allow),
          values.get(proxies),
          values.get(tls),
          values.optionalPath(certificate),
          values.optionalPath(privateKey));
    }

    Optional<ConfigProblem> problem(ConfigValues values) {
      return TlsSection.unpaired(values, certificate, privateKey);
    }
  }
}
