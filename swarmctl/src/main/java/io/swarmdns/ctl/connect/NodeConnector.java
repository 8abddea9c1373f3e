package io.swarmdns.ctl.connect;

import io.swarmdns.ctl.call.ConnectedSocket;
import io.swarmdns.ctl.call.NodeChannel;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Connects to endpoints: without encryption over Unix sockets, and with TLS 1.3 over TCP.
final class NodeConnector {
  private static final int CONNECT_MILLIS_MAX = 3_000;
  private static final int HANDSHAKE_MILLIS_MAX = 10_000;
  private static final String TLS = "TLSv1.3";

  private final Optional<Path> identityPath;
  private final int timeoutMillis;
  private @Nullable SSLSocketFactory tls;

  /// @param timeout the upper bound for connecting and for the TLS handshake
  NodeConnector(Optional<Path> identityPath, Duration timeout) {
    this.identityPath = identityPath;
    this.timeoutMillis = Math.clamp(timeout.toMillis(), 1, HANDSHAKE_MILLIS_MAX);
  }

  NodeChannel open(Endpoint endpoint) {
    return switch (endpoint) {
      case Endpoint.UnixSocket(Path path) -> new NodeChannel("localhost", () -> dial(path));
      case Endpoint.Tcp tcp -> {
        var sockets = tls();
        yield new NodeChannel(tcp.toString(), () -> dial(tcp, sockets));
      }
    };
  }

  private static ConnectedSocket dial(Path path) throws IOException {
    var socket = SocketChannel.open(UnixDomainSocketAddress.of(path));
    return new ConnectedSocket(
        "http", Channels.newInputStream(socket), Channels.newOutputStream(socket), socket);
  }

  private ConnectedSocket dial(Endpoint.Tcp to, SSLSocketFactory sockets) throws IOException {
    var plain = connectTcp(to);
    try {
      var socket = (SSLSocket) sockets.createSocket(plain, to.host(), to.port(), true);
      var parameters = socket.getSSLParameters();
      parameters.setProtocols(new String[] {TLS});
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);
      socket.setSoTimeout(timeoutMillis);
      socket.startHandshake();
      socket.setSoTimeout(0);
      return new ConnectedSocket(
          "https", socket.getInputStream(), socket.getOutputStream(), socket);
    } catch (SocketTimeoutException e) {
      plain.close();
      throw new SSLHandshakeException("the handshake timed out", e);
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  /// Tries each address of the host until one accepts the connection.
  private Socket connectTcp(Endpoint.Tcp to) throws IOException {
    var failure = new ConnectException("the host name has no address");
    for (InetAddress address : InetAddress.getAllByName(to.host())) {
      var socket = new ReadReportingSocket();
      try {
        socket.setTcpNoDelay(true);
        socket.connect(
            new InetSocketAddress(address, to.port()), Math.min(CONNECT_MILLIS_MAX, timeoutMillis));
        return socket;
      } catch (IOException e) {
        socket.close();
        failure = new ConnectException(ExceptionText.of(e));
      }
    }
    throw failure;
  }

  private SSLSocketFactory tls() {
    if (tls == null) {
      Path path =
          identityPath.orElseThrow(() ->
              CommandFailure.usage(
                  "connecting over TLS requires an identity file; specify it with --identity,"
                      + " SWARMCTL_IDENTITY, or identity = FILE in the configuration file"));
      tls = tls(AdminIdentityFile.read(path, Instant.now()));
    }
    return tls;
  }

  private static SSLSocketFactory tls(AdminIdentityFile identity) {
    try {
      var context = SSLContext.getInstance(TLS);
      context.init(
          new KeyManager[] {new IdentityKeyManager(identity)},
          new TrustManager[] {new NodeTrustManager(identity.root(), identity.clusterId())},
          null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw CommandFailure.failed(
          "identity file " + identity.path() + " cannot be used for TLS: " + ExceptionText.of(e));
    }
  }

  /// Supplies the administrator's private key to TLS. The JDK's key managers are not used because
  /// they require a key store, and adding the key to a key store would needlessly encrypt it.
  private static final class IdentityKeyManager extends X509ExtendedKeyManager {
    private static final String ALIAS = "identity";

    private final AdminIdentityFile identity;

    IdentityKeyManager(AdminIdentityFile identity) {
      this.identity = identity;
    }

    @Override
    public String chooseClientAlias(
        String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return ALIAS;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return identity.chain().toArray(new X509Certificate[0]);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return identity.key();
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
      return null;
    }

    @Override
    public @Nullable String chooseServerAlias(
        String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return null;
    }
  }
}
