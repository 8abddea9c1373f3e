package io.swarmdns.peer.identity;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// A base class for trust managers that validate certificate chains in the same way for sockets and
/// SSL engines. DNS host names are not verified, because nodes are identified by the node names in
/// their certificates.
public abstract class ChainTrustManager extends X509ExtendedTrustManager {
  /// @throws CertificateException if the client's certificate chain is not trusted
  protected abstract void checkClient(List<X509Certificate> chain) throws CertificateException;

  /// @param host the TLS host name that the client expects, or [ClusterTrust#ANY_NODE] if the
  ///   client specified none
  /// @throws CertificateException if the server's certificate chain is not trusted
  protected abstract void checkServer(List<X509Certificate> chain, String host)
      throws CertificateException;

  @Override
  public final void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    checkClient(List.of(chain));
  }

  @Override
  public final void checkClientTrusted(
      X509Certificate[] chain, String authType, @Nullable Socket socket)
      throws CertificateException {
    checkClient(List.of(chain));
    forbidResumption(handshake(socket));
  }

  @Override
  public final void checkClientTrusted(
      X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
      throws CertificateException {
    checkClient(List.of(chain));
    forbidResumption(handshake(engine));
  }

  @Override
  public final void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    checkServer(List.of(chain), ClusterTrust.ANY_NODE);
  }

  @Override
  public final void checkServerTrusted(
      X509Certificate[] chain, String authType, @Nullable Socket socket)
      throws CertificateException {
    SSLSession session = handshake(socket);
    checkServer(List.of(chain), hostOf(session));
    forbidResumption(session);
  }

  @Override
  public final void checkServerTrusted(
      X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
      throws CertificateException {
    SSLSession session = handshake(engine);
    checkServer(List.of(chain), hostOf(session));
    forbidResumption(session);
  }

  /// Prevents TLS session resumption, so that every connection presents a certificate. A resumed
  /// session would bypass the revocation check. An invalidated session remains usable on its
  /// current connection, but no session ticket is issued or used for it (RFC 8446 §4.6.1).
  private static void forbidResumption(@Nullable SSLSession session) {
    if (session != null) {
      session.invalidate();
    }
  }

  private static @Nullable SSLSession handshake(@Nullable Socket socket) {
    return socket instanceof SSLSocket tls ? tls.getHandshakeSession() : null;
  }

  private static @Nullable SSLSession handshake(@Nullable SSLEngine engine) {
    return engine == null ? null : engine.getHandshakeSession();
  }

  private static String hostOf(@Nullable SSLSession session) {
    String host = session == null ? null : session.getPeerHost();
    return host == null ? ClusterTrust.ANY_NODE : host;
  }
}
