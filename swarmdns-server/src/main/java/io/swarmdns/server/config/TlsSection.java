package io.swarmdns.server.config;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// DNS over TLS. Without a certificate one is made, for trying out.
public record TlsSection(
    boolean enabled,
    List<InetSocketAddress> addresses,
    Optional<Path> certificate,
    Optional<Path> privateKey,
    Engine engine,
    Duration handshakeTimeout) {
  /// What does the cryptography.
  public enum Engine {
    AUTO,
    OPENSSL,
    JDK
  }

  static final ConfigSection SECTION = new ConfigSection("tls", "DNS over TLS (RFC 7858).");

  private static final ConfigKey<Boolean> ENABLED =
      SECTION.key("enabled", ValueTypes.flag(), "false", "Whether TLS is answered.");
  private static final ConfigKey<List<InetSocketAddress>> ADDRESSES =
      SECTION.list(
          "addresses",
          ValueTypes.listOf(ValueTypes.socketAddress(853), 1, 64),
          List.of("0.0.0.0", "::"),
          "Addresses to answer on.");
  private static final ConfigKey<Optional<Path>> CERTIFICATE =
      SECTION.key(
          "certificate",
          ValueTypes.optionalPath(),
          "",
          """
          Certificate chain in PEM, the server's own first. Read again within
          seconds when the file changes. Empty: a self-signed one is made at each start, good for trying out
          only.\
          """);
  private static final ConfigKey<Optional<Path>> PRIVATE_KEY =
      SECTION.key(
          "private-key",
          ValueTypes.optionalPath(),
          "",
          """
          The certificate's private key in PEM (PKCS#8), readable by nobody else. Needed
          when there is a certificate.\
          """);
  private static final ConfigKey<Engine> ENGINE =
      SECTION.key(
          "engine",
          ValueTypes.choice(Engine.class),
          "auto",
          """
          What encrypts: openssl takes half the time for a handshake, jdk works everywhere, auto
          takes openssl where it can be loaded and the key is not RSA.\
          """);
  private static final ConfigKey<Duration> HANDSHAKE_TIMEOUT =
      SECTION.key(
          "handshake-timeout",
          ValueTypes.duration(Duration.ofMillis(100), Duration.ofMinutes(1)),
          "5s",
          "A client that has not finished the handshake by then is disconnected.");

  static TlsSection of(ConfigValues values) {
    return new TlsSection(
        values.get(ENABLED),
        values.get(ADDRESSES),
        values.optionalPath(CERTIFICATE),
        values.optionalPath(PRIVATE_KEY),
        values.get(ENGINE),
        values.get(HANDSHAKE_TIMEOUT));
  }

  /// What is wrong with the keys together.
  static Optional<ConfigProblem> problem(ConfigValues values) {
    return unpaired(values, CERTIFICATE, PRIVATE_KEY);
  }

  static Optional<ConfigProblem> unpaired(
      ConfigValues values, ConfigKey<Optional<Path>> chain, ConfigKey<Optional<Path>> key) {
    boolean certificate = values.get(chain).isPresent();
    if (certificate == values.get(key).isPresent()) {
      return Optional.empty();
    }
    ConfigKey<?> given = certificate ? chain : key;
    ConfigKey<?> missing = certificate ? key : chain;
    String message = "'" + given.path() + "' is set without '" + missing.path() + "'";
    return Optional.of(new ConfigProblem(values.location(given), message, "set both, or none"));
  }
}
