package io.swarmdns.peer.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.system.pki.Pkcs10Request;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Connects both TLS providers with each other. Nodes of earlier releases use the JDK's.
class ChannelTlsTest {
  private static final int ROUNDS = 8;

  private final TestCluster cluster = new TestCluster();
  private final ClusterTrust a = cluster.trust(cluster.node("a"));
  private final ClusterTrust b = cluster.trust(cluster.node("b"));

  /// The certificates that the two sides have accepted.
  private record Connection(Certificate server, Certificate client) {}

  @BeforeAll
  static void requireBoringSsl() {
    assumeTrue(OpenSsl.isAvailable(), "BoringSSL is not available on this platform");
  }

  private static Optional<Connection> connect(SslContext server, SslContext client, String node)
      throws SSLException {
    var accepting = server.newHandler(ByteBufAllocator.DEFAULT);
    var connecting = client.newHandler(ByteBufAllocator.DEFAULT, node + ".node.swarmdns", 7531);
    var serverSide = channel(accepting);
    var clientSide = channel(connecting);
    try {
      for (int round = 0; round < ROUNDS; round++) {
        forward(clientSide, serverSide);
        forward(serverSide, clientSide);
        if (serverSide.isActive() && accepting.handshakeFuture().isSuccess()) {
          // BoringSSL sends its session tickets with the first data.
          serverSide.writeOutbound(serverSide.alloc().buffer().writeByte(1));
        }
      }
      return accepting.handshakeFuture().isSuccess() && connecting.handshakeFuture().isSuccess()
          ? Optional.of(
              new Connection(
                  connecting.engine().getSession().getPeerCertificates()[0],
                  accepting.engine().getSession().getPeerCertificates()[0]))
          : Optional.empty();
    } finally {
      serverSide.finishAndReleaseAll();
      clientSide.finishAndReleaseAll();
    }
  }

  private static EmbeddedChannel channel(SslHandler tls) {
    return new EmbeddedChannel(
        tls,
        new ChannelInboundHandlerAdapter() {
          @Override
          public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // The handshake's future has the failure.
          }
        });
  }

  private static void forward(EmbeddedChannel from, EmbeddedChannel to) {
    for (ByteBuf data = from.readOutbound(); data != null; data = from.readOutbound()) {
      if (to.isActive()) {
        to.writeInbound(data);
      } else {
        data.release();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"OPENSSL,OPENSSL", "OPENSSL,JDK", "JDK,OPENSSL", "JDK,JDK"})
  void renewalsAndRevocationsApplyToTheNextConnection(
      SslProvider ofServer, SslProvider ofClient, @TempDir Path home) throws Exception {
    var server = ChannelTls.peerServer(a.keyManager(), a.trustNodes(), ofServer);
    var client = ChannelTls.client(b.keyManager(), b.trustNodes(), ofClient);
    assertEquals(current(), connect(server, client, "a"));
    assertEquals(Optional.empty(), connect(server, client, "other"));
    renew(a, home.resolve("a"));
    renew(b, home.resolve("b"));
    if (ofServer == SslProvider.OPENSSL && ofClient == SslProvider.JDK) {
      Thread.sleep(2_000); // The JDK uses BoringSSL's ticket until the session expires.
    }
    assertEquals(current(), connect(server, client, "a"));
    cluster.revoke(b.identity());
    assertEquals(Optional.empty(), connect(server, client, "a"));
  }

  private Optional<Connection> current() {
    return Optional.of(new Connection(a.identity().certificate(), b.identity().certificate()));
  }

  private void renew(ClusterTrust node, Path home) throws Exception {
    var identity = node.identity();
    var keys = new KeyPair(identity.certificate().getPublicKey(), identity.key());
    node.renew(
        cluster.authority().certify(identity.subject(), Pkcs10Request.of(keys)),
        Instant.now(),
        new IdentityDirectory(Files.createDirectory(home)));
  }

  @ParameterizedTest
  @CsvSource({"OPENSSL,OPENSSL", "OPENSSL,JDK", "JDK,OPENSSL", "JDK,JDK"})
  void aRevokedClientThatKeepsItsSessionsIsRefused(SslProvider ofServer, SslProvider ofClient)
      throws Exception {
    var server = ChannelTls.peerServer(a.keyManager(), a.trustNodes(), ofServer);
    var caching =
        SslContextBuilder.forClient()
            .sslProvider(ofClient)
            .keyManager(b.keyManager())
            .trustManager(InsecureTrustManagerFactory.INSTANCE)
            .endpointIdentificationAlgorithm(null)
            .build();
    assertTrue(connect(server, caching, "a").isPresent());
    assertTrue(connect(server, caching, "a").isPresent());
    cluster.revoke(b.identity());
    assertFalse(connect(server, caching, "a").isPresent());
  }
}
