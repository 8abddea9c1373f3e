package io.swarmdns.peer.channel;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.swarmdns.peer.identity.ClusterTrust;
import java.lang.invoke.MethodHandles;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/// Creates TLS 1.3 contexts with the certificates of [ClusterTrust].
///
/// Connections between nodes use BoringSSL if its library can be loaded, because the JDK's TLS is
/// slow until the JIT compiler has optimized it. The control port always uses the JDK, which also
/// accepts the Ed25519 keys of administrators.
public final class ChannelTls {
  /// The TLS session timeout, chosen so that sessions expire almost immediately. Session resumption
  /// skips certificate validation, so with a longer timeout a revoked peer could reconnect with a
  /// cached session.
  private static final int SESSION_SECONDS = 1;

  private static final String VERSION = "TLSv1.3";

  /// The JDK uses the processor's AES instructions only in fully optimized code, which rarely used
  /// connections never reach. Until then, ChaCha20 encrypts 85 MB/s and AES-GCM 23 MB/s.
  private static final List<String> CIPHERS =
      List.of("TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384");

  private ChannelTls() {}

  /// Loads BoringSSL and the JDK's TLS, which the first contexts would otherwise wait for.
  public static void preload() {
    var _ = provider();
    try {
      MethodHandles.lookup().ensureInitialized(JdkSslContext.class);
    } catch (IllegalAccessException e) {
      throw new AssertionError("JdkSslContext is public", e);
    }
  }

  private static SslProvider provider() {
    return OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK;
  }

  /// Creates the TLS context of the peer and log ports, which require a node certificate.
  public static SslContext peerServer(KeyManager keys, TrustManager nodes) throws SSLException {
    return peerServer(keys, nodes, provider());
  }

  static SslContext peerServer(KeyManager keys, TrustManager nodes, SslProvider provider)
      throws SSLException {
    if (provider == SslProvider.JDK) {
      return server(keys, nodes, CIPHERS, ClientAuth.REQUIRE);
    }
    return withoutSessionCache(
        GrpcSslContexts.configure(SslContextBuilder.forServer(keys), provider)
            .trustManager(nodes)
            .clientAuth(ClientAuth.REQUIRE));
  }

  /// Creates the TLS context of the control port, where a client certificate is optional.
  static SslContext controlServer(ClusterTrust trust) throws SSLException {
    return server(
        trust.keyManager(),
        trust.trustNodesAndAdmins(),
        Http2SecurityUtil.CIPHERS,
        ClientAuth.OPTIONAL);
  }

  /// Creates the TLS context for outgoing connections to nodes.
  public static SslContext client(KeyManager keys, TrustManager nodes) throws SSLException {
    return client(keys, nodes, provider());
  }

  static SslContext client(KeyManager keys, TrustManager nodes, SslProvider provider)
      throws SSLException {
    return withoutSessionCache(clientBuilder(keys, nodes, provider));
  }

  /// Creates the TLS context for outgoing connections that carry queries. With the JDK, it offers
  /// only AES-GCM, which is faster than ChaCha20 in fully optimized code.
  static SslContext busyClient(ClusterTrust trust) throws SSLException {
    var builder = clientBuilder(trust.keyManager(), trust.trustNodes(), provider());
    if (provider() == SslProvider.JDK) {
      builder.ciphers(
          CIPHERS.stream().filter(cipher -> cipher.contains("AES")).toList(),
          SupportedCipherSuiteFilter.INSTANCE);
    }
    return withoutSessionCache(builder);
  }

  private static SslContextBuilder clientBuilder(
      KeyManager keys, TrustManager nodes, SslProvider provider) {
    return GrpcSslContexts.configure(SslContextBuilder.forClient().keyManager(keys), provider)
        .trustManager(nodes);
  }

  /// BoringSSL issues tickets even without a cache, so the trust manager also validates the chain
  /// of a resumed session.
  private static SslContext withoutSessionCache(SslContextBuilder builder) throws SSLException {
    var context = builder.protocols(VERSION).sessionTimeout(SESSION_SECONDS).build();
    if (context instanceof OpenSslContext boringSsl) {
      boringSsl.sessionContext().setSessionCacheEnabled(false);
    }
    return context;
  }

  /// Avoids [SslContextBuilder], whose first server context runs a self-test of 230 ms.
  private static SslContext server(
      KeyManager keys, TrustManager clients, List<String> ciphers, ClientAuth authentication)
      throws SSLException {
    var http2 =
        new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keys}, new TrustManager[] {clients}, null);
      context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
      return new JdkSslContext(
          context,
          /* isClient= */ false,
          ciphers,
          SupportedCipherSuiteFilter.INSTANCE,
          http2,
          authentication,
          new String[] {VERSION},
          /* startTls= */ false);
    } catch (GeneralSecurityException e) {
      throw new SSLException("cannot create a TLS context", e);
    }
  }
}
