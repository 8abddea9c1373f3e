package io.swarmdns.transport.core;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The options for DNS over TLS (RFC 7858, RFC 8310), which uses TLS 1.3 or 1.2 and the ALPN name
/// `dot`.
///
/// @param listen the addresses, conventionally with port 853; if empty, TLS is disabled
/// @param identity the certificate and key to present
/// @param engine the TLS implementation
/// @param handshakeTimeout the maximum time from accepting a connection to the end of its
///   handshake, 100 ms to one minute; default 5 s
/// @param certificatePoll the interval at which the certificate and key files are checked for
///   changes, 10 ms to one hour; default 5 s
public record TlsOptions(
    List<InetSocketAddress> listen,
    Identity identity,
    Engine engine,
    Duration handshakeTimeout,
    Duration certificatePoll) {
  public static final Duration HANDSHAKE_TIMEOUT_MIN = Duration.ofMillis(100);
  public static final Duration HANDSHAKE_TIMEOUT_MAX = Duration.ofMinutes(1);
  public static final Duration CERTIFICATE_POLL_MIN = Duration.ofMillis(10);
  public static final Duration CERTIFICATE_POLL_MAX = Duration.ofHours(1);
  public static final Duration CERTIFICATE_POLL_DEFAULT = Duration.ofSeconds(5);

  public TlsOptions {
    listen = List.copyOf(listen);
    OptionRange.require(
        "handshakeTimeout", handshakeTimeout, HANDSHAKE_TIMEOUT_MIN, HANDSHAKE_TIMEOUT_MAX);
    OptionRange.require(
        "certificatePoll", certificatePoll, CERTIFICATE_POLL_MIN, CERTIFICATE_POLL_MAX);
  }

  /// The TLS implementation.
  public enum Engine {
    /// Uses BoringSSL if the key is an elliptic-curve key and the native library can be loaded.
    /// Otherwise uses the JDK. The JDK is preferred for RSA keys because an RSA signature takes a
    /// millisecond, and only the JDK implementation computes signatures outside the event loop.
    AUTO,
    /// BoringSSL, a fork of OpenSSL, for all key types. If a client closes its sending side, the
    /// whole connection closes and pending responses are lost, as in TLS 1.2 and in other servers.
    OPENSSL,
    JDK
  }

  /// The source of the certificate and private key.
  public sealed interface Identity {}

  /// A certificate and key in PEM files, which are reloaded when they change.
  ///
  /// @param certificateChain the server's certificate, followed by its issuers
  /// @param privateKey an unencrypted PKCS #8 key; may be in the same file as the chain
  public record PemFiles(Path certificateChain, Path privateKey) implements Identity {
    @Override
    public String toString() {
      return certificateChain + " with " + privateKey;
    }
  }

  /// A self-signed certificate that is generated at startup and never stored. It is only for
  /// testing, because clients cannot verify it.
  ///
  /// @param hostName the certificate's common name and DNS name
  public record SelfSigned(String hostName) implements Identity {}

  /// A certificate that another component obtains and renews.
  ///
  /// @param source is polled like certificate files, and returns the same object while nothing has
  ///   changed
  /// @param fallback is used while the source is empty
  public record Supplied(Supplier<Optional<KeyStore.PrivateKeyEntry>> source, SelfSigned fallback)
      implements Identity {
    @Override
    public String toString() {
      return source.get().isPresent() ? "the cluster's certificate" : "a self-signed certificate";
    }
  }
}
