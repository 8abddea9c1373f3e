package io.swarmdns.gossip.channel;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.swarmdns.gossip.identity.ClusterTrust;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/// Creates TLS 1.3 contexts that use the JDK provider and the certificates of [ClusterTrust].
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

  /// Creates the TLS context of the peer and log ports, which require a node certificate.
  public static SslContext peerServer(KeyManager keys, TrustManager nodes) throws SSLException {
    return server(keys, nodes, CIPHERS, ClientAuth.REQUIRE);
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
    return clientBuilder(keys, nodes).build();
  }

  /// Creates the TLS context for outgoing connections that carry queries. It offers only AES-GCM,
  /// which is faster than ChaCha20 in fully optimized code.
  static SslContext busyClient(ClusterTrust trust) throws SSLException {
    return clientBuilder(trust.keyManager(), trust.trustNodes())
        .ciphers(
            CIPHERS.stream().filter(cipher -> cipher.contains("AES")).toList(),
            SupportedCipherSuiteFilter.INSTANCE)
        .build();
  }

  private static SslContextBuilder clientBuilder(KeyManager keys, TrustManager nodes) {
    return GrpcSslContexts.configure(
            SslContextBuilder.forClient().keyManager(keys), SslProvider.JDK)
        .trustManager(nodes)
        .protocols(VERSION)
        .sessionTimeout(SESSION_SECONDS);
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
