package io.swarmdns.transport.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContext;
import io.netty.handler.ssl.OpenSslSessionTicketKey;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.pki.CertificateValidity;
import io.swarmdns.transport.core.TlsOptions;
import io.swarmdns.zone.text.SourceFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The TLS certificate and key of a service, reloaded when their files change.
///
/// If the new files are unusable, the error is logged and the previous certificate stays in use.
/// Open connections keep the certificate they started with. A session ticket is valid only for the
/// instance that issued it. Thread-safe.
public final class TlsIdentity {
  private static final Logger LOG = LoggerFactory.getLogger(TlsIdentity.class);
  private static final long TICKET_ROTATION_NANOS = TimeUnit.HOURS.toNanos(12);

  /// Only cipher suites with authenticated encryption and forward secrecy (RFC 9325 §4.2), the
  /// fastest first.
  private static final List<String> CIPHERS =
      List.of(
          "TLS_AES_128_GCM_SHA256",
          "TLS_AES_256_GCM_SHA384",
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  // Reject renegotiation. Otherwise a TLS 1.2 client could request repeated handshakes on one
  // connection, each costing the server a signature and the client almost nothing. The JDK reads
  // this property at its first server handshake.
  static {
    System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
  }

  private final TlsOptions options;
  private final Executor handshakeExecutor;
  private final Profile profile;
  private volatile SslContext current;
  private volatile CertificateValidity validity = new CertificateValidity(Instant.MIN, Instant.MAX);
  private List<?> sources;
  private @Nullable OpenSslSessionTicketKey ticketKey;
  private long ticketsRotatedNanos;

  /// The TLS settings that depend on the service.
  ///
  /// @param protocols the protocols offered through ALPN; clients need not select one
  /// @param clients if present, optional client certificates are requested and verified with this
  ///   trust manager
  public record Profile(List<String> protocols, Optional<TrustManager> clients) {
    public static final Profile DOT = new Profile(List.of("dot"), Optional.empty());
    public static final Profile DOH = new Profile(List.of("h2", "http/1.1"), Optional.empty());
    public static final Profile DOQ = new Profile(List.of("doq"), Optional.empty());
  }

  /// @param handshakeExecutor computes the handshake signatures, so that they do not delay queries
  /// @throws IOException if the certificate or key file is unreadable or invalid
  public TlsIdentity(TlsOptions options, Executor handshakeExecutor) throws IOException {
    this(options, handshakeExecutor, Profile.DOT);
  }

  public TlsIdentity(TlsOptions options, Executor handshakeExecutor, Profile profile)
      throws IOException {
    this.profile = profile;
    this.options = options;
    this.handshakeExecutor = handshakeExecutor;
    this.sources = sources();
    this.current = load();
  }

  /// Adds a TLS handler to the pipeline of a new connection.
  public void secure(Channel channel) {
    SslHandler handler = current.newHandler(channel.alloc(), handshakeExecutor);
    handler.setHandshakeTimeoutMillis(options.handshakeTimeout().toMillis());
    channel.pipeline().addLast(handler);
  }

  /// Starts polling the certificate and key files for changes, until the timer is shut down.
  public TlsIdentity watchFiles(ScheduledExecutorService timer) {
    long millis = options.certificatePoll().toMillis();
    var _ =
        timer.scheduleWithFixedDelay(
            () -> handshakeExecutor.execute(this::reloadIfChanged),
            millis,
            millis,
            TimeUnit.MILLISECONDS);
    return this;
  }

  public CertificateValidity validity() {
    return validity;
  }

  /// Returns the TLS context for new connections.
  public SslContext context() {
    return current;
  }

  /// Reloads the certificate and key.
  ///
  /// @throws IOException if they are unusable; the previous ones stay in use
  public synchronized void reload() throws IOException {
    // Record the file metadata first, so that a change during the read triggers another reload.
    sources = sources();
    current = load();
  }

  /// Reloads the certificate and key if their files have changed since the last attempt, and
  /// rotates the session ticket key when it is due. Call this every few seconds.
  public synchronized void reloadIfChanged() {
    if (System.nanoTime() - ticketsRotatedNanos > TICKET_ROTATION_NANOS) {
      rotateTicketKeys(current);
    }
    try {
      if (!sources.equals(sources())) {
        reload();
        LOG.info(
            "new TLS certificate loaded: {}, valid until {}", options.identity(), validity.end());
      }
    } catch (IOException e) {
      LOG.error(
          "cannot reload the TLS certificate, keeping the previous one: {}", ExceptionText.of(e));
    }
  }

  /// Returns a value that changes whenever the certificate may have changed.
  private List<?> sources() {
    return switch (options.identity()) {
      case TlsOptions.SelfSigned made -> List.of();
      case TlsOptions.Supplied supplied -> List.of(supplied.source().get());
      case TlsOptions.PemFiles(Path chain, Path key) ->
          List.of(SourceFile.look(chain), SourceFile.look(key));
    };
  }

  private SslContext load() throws IOException {
    try {
      return build();
    } catch (RuntimeException e) {
      // The certificate and key parsers also throw unchecked exceptions.
      throw new IOException(
          "cannot use the TLS certificate " + options.identity() + ": " + ExceptionText.of(e), e);
    }
  }

  private SslContext build() throws IOException {
    ServerKey identity =
        switch (options.identity()) {
          case TlsOptions.SelfSigned(String hostName) -> SelfSignedCertificate.generate(hostName);
          case TlsOptions.Supplied(var source, var fallback) -> {
            var entry = source.get().orElse(null);
            yield entry == null
                ? SelfSignedCertificate.generate(fallback.hostName())
                : new ServerKey(
                    entry.getPrivateKey(),
                    Stream.of(entry.getCertificateChain())
                        .map(X509Certificate.class::cast)
                        .toList());
          }
          case TlsOptions.PemFiles(Path chain, Path key) -> PemIdentity.read(chain, key);
        };
    var context = profile.equals(Profile.DOQ) ? DoqServer.context(identity) : forTcp(identity);
    validity = CertificateValidity.of(identity.chain().getFirst());
    rotateTicketKeys(context);
    return context;
  }

  private SslContext forTcp(ServerKey identity) throws IOException {
    var builder =
        SslContextBuilder.forServer(identity.key(), identity.chain())
            .sslProvider(profile.clients().isPresent() ? SslProvider.JDK : provider(identity.key()))
            .protocols("TLSv1.3", "TLSv1.2")
            .ciphers(CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
            .applicationProtocolConfig(alpn());
    profile
        .clients()
        .ifPresent(trust -> builder.trustManager(trust).clientAuth(ClientAuth.OPTIONAL));
    return builder.build();
  }

  private SslProvider provider(PrivateKey key) throws IOException {
    return switch (options.engine()) {
      case AUTO ->
          key.getAlgorithm().startsWith("EC") && OpenSsl.isAvailable()
              ? SslProvider.OPENSSL
              : SslProvider.JDK;
      case OPENSSL -> {
        if (!OpenSsl.isAvailable()) {
          throw new IOException(
              "the native OpenSSL library cannot be loaded on this"
                  + " system; set tls.engine to auto or jdk",
              OpenSsl.unavailabilityCause());
        }
        yield SslProvider.OPENSSL;
      }
      case JDK -> SslProvider.JDK;
    };
  }

  /// Replaces the key that encrypts session tickets. Rotation every 12 hours limits the damage of a
  /// stolen key (RFC 9325 §4.2.3). The previous key is kept for decryption. The JDK implementation
  /// rotates its keys itself.
  private synchronized void rotateTicketKeys(SslContext context) {
    if (context instanceof OpenSslContext openSsl) {
      var next = new OpenSslSessionTicketKey(random(), random(), random());
      openSsl
          .sessionContext()
          .setTicketKeys(
              Stream.of(next, ticketKey)
                  .filter(Objects::nonNull)
                  .toArray(OpenSslSessionTicketKey[]::new));
      ticketKey = next;
    }
    ticketsRotatedNanos = System.nanoTime();
  }

  private static byte[] random() {
    byte[] bytes = new byte[OpenSslSessionTicketKey.NAME_SIZE];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }

  private ApplicationProtocolConfig alpn() {
    return new ApplicationProtocolConfig(
        Protocol.ALPN,
        SelectorFailureBehavior.NO_ADVERTISE,
        SelectedListenerFailureBehavior.ACCEPT,
        profile.protocols());
  }
}
