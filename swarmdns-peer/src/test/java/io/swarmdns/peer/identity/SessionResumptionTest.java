package io.swarmdns.peer.identity;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;

/// Verifies that a revoked node cannot resume a TLS session: every new connection must present a
/// certificate.
final class SessionResumptionTest {
  private static final int TIMEOUT_MILLIS = 60_000;

  private final TestCluster cluster = new TestCluster();

  private SSLContext context(ClusterTrust trust) throws GeneralSecurityException {
    var context = SSLContext.getInstance("TLSv1.3");
    context.init(
        new KeyManager[] {trust.keyManager()}, new TrustManager[] {trust.trustNodes()}, null);
    return context;
  }

  /// Connects and returns whether the server accepts the client, which the server confirms by
  /// sending one byte.
  private static boolean isAccepted(SSLServerSocket server, SSLContext client) throws Exception {
    var served = CompletableFuture.runAsync(() -> serve(server));
    try (var socket =
        (SSLSocket)
            client
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), server.getLocalPort())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(1);
      return socket.getInputStream().read() == 2;
    } catch (IOException _) {
      return false;
    } finally {
      served.join();
    }
  }

  private static void serve(SSLServerSocket listening) {
    try (var socket = (SSLSocket) listening.accept()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      if (socket.getInputStream().read() == 1) {
        socket.getOutputStream().write(2);
        socket.getInputStream().read(); // stay open until the client has any session ticket
      }
    } catch (IOException _) {
      // The handshake was rejected, which the client detects itself.
    }
  }

  @Test
  void aRevokedNodeIsRefusedAtItsNextConnection() throws Exception {
    var hostile = cluster.node("b");
    var context = context(cluster.trust(cluster.node("a")));
    var client = context(cluster.trust(hostile));
    // Clients cache sessions by address and port, so all connections must use the same server.
    try (var server =
        (SSLServerSocket)
            context
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      server.setNeedClientAuth(true);
      assertTrue(isAccepted(server, client));
      assertTrue(isAccepted(server, client));
      cluster.revoke(hostile);
      assertFalse(isAccepted(server, client), "the revoked node resumed its session");
    }
  }
}
