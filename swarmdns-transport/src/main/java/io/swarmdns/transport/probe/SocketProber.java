package io.swarmdns.transport.probe;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.OpenSslContext;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.steer.HealthCheck;
import io.swarmdns.zone.steer.HealthCheck.Protocol;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.security.GeneralSecurityException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;

/// Probes targets over the network, with a new socket for each probe. Used only on its event loop.
///
/// The messages of exceptions are not reported, because they can quote the target's response.
final class SocketProber implements Prober {
  private static final ProbeResult REFUSED = new ProbeResult.Failed("connection refused");
  private static final ProbeResult NO_HANDSHAKE =
      new ProbeResult.Failed("the TLS handshake failed");
  private static final ProbeResult CLOSED =
      new ProbeResult.Failed("connection closed before the response was complete");

  /// BoringSSL's default list adds a post-quantum key share, which costs a tenth of a probe.
  private static final List<String> GROUPS = List.of("X25519", "P-256", "P-384", "P-521");

  private final EventLoop loop;
  private final CertificateVerifier certificates;
  private final Map<SslProvider, SslContext> contexts = new EnumMap<>(SslProvider.class);

  /// @param loop an event loop that uses [#ioHandlers]
  SocketProber(EventLoop loop, CertificateVerifier certificates) {
    this.loop = loop;
    this.certificates = certificates;
  }

  static IoHandlerFactory ioHandlers() {
    return Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
  }

  @Override
  public CompletableFuture<ProbeResult> probe(
      HealthCheck check, String target, InetSocketAddress address) {
    var host = ProbeHost.of(check, target);
    // BoringSSL is faster, but rejects Ed25519 and P-521 certificates, and DHE.
    return Prober.continued(
        attempt(check, host, address, SslContext::defaultClientProvider),
        result ->
            result.equals(NO_HANDSHAKE)
                ? attempt(check, host, address, () -> SslProvider.JDK)
                : CompletableFuture.completedFuture(result));
  }

  private CompletableFuture<ProbeResult> attempt(
      HealthCheck check,
      ProbeHost host,
      InetSocketAddress address,
      Supplier<SslProvider> provider) {
    var result = new CompletableFuture<ProbeResult>();
    Channel channel;
    try {
      channel = open(check.protocol());
    } catch (ChannelException e) {
      result.complete(localFailure(e));
      return result;
    }
    var _ =
        loop.register(channel)
            .addListener(registered -> {
              if (registered.isSuccess()) {
                var _ = result.whenComplete((_, _) -> closeAfterRead(channel));
                connect(
                    channel,
                    address,
                    result,
                    () -> exchange(check, host, channel, provider, result));
              } else {
                result.complete(localFailure(registered.cause()));
              }
            });
    return result;
  }

  /// Closes the channel in a later task, because a probe usually ends inside `channelRead`. After
  /// that callback, `EpollDatagramChannel` (Netty 4.2.22) reads again without checking that it is
  /// still open. If another thread has reused the descriptor, this read takes that thread's data,
  /// or blocks the event loop.
  private void closeAfterRead(Channel channel) {
    loop.execute(() -> {
      var _ = channel.close();
    });
  }

  private static Channel open(Protocol protocol) {
    if (protocol == Protocol.DNS) {
      return Epoll.isAvailable() ? new EpollDatagramChannel() : new NioDatagramChannel();
    }
    return Epoll.isAvailable() ? new EpollSocketChannel() : new NioSocketChannel();
  }

  @FunctionalInterface
  private interface Exchange {
    void start() throws SSLException;
  }

  private static void connect(
      Channel channel,
      InetSocketAddress address,
      CompletableFuture<ProbeResult> result,
      Exchange exchange) {
    channel.config().setConnectTimeoutMillis(0);
    var connecting = channel.connect(address);
    boolean isImmediate = connecting.isDone();
    var _ =
        connecting.addListener(connected -> {
          var cause = connected.cause();
          if (cause == null) {
            try {
              exchange.start();
            } catch (SSLException | RuntimeException e) {
              result.complete(localFailure(e));
            }
          } else if (String.valueOf(cause.getMessage()).contains("refused")) {
            result.complete(REFUSED);
          } else if (isImmediate && !isMissingIpv4Route(cause, address)) {
            // No packet has left this node, which has run out of ports or has no IPv6 route.
            result.complete(localFailure(cause));
          } else {
            result.complete(new ProbeResult.Failed("cannot connect: the host is unreachable"));
          }
        });
  }

  private static boolean isMissingIpv4Route(Throwable cause, InetSocketAddress address) {
    return cause instanceof NoRouteToHostException && address.getAddress() instanceof Inet4Address;
  }

  private static ProbeResult localFailure(Throwable cause) {
    return new ProbeResult.Inconclusive(
        "this node cannot run the check: "
            + (cause instanceof NoRouteToHostException
                ? "it has no route to the address"
                : ExceptionText.of(cause)));
  }

  private void exchange(
      HealthCheck check,
      ProbeHost host,
      Channel channel,
      Supplier<SslProvider> provider,
      CompletableFuture<ProbeResult> result)
      throws SSLException {
    Runnable request =
        switch (check.protocol()) {
          case TCP, TLS -> () -> result.complete(ProbeResult.PASSED);
          case HTTP, HTTPS -> new HttpProbe(check, result).install(channel, host);
          case DNS -> new DnsProbe(check, result).install(channel);
        };
    channel.pipeline().addLast(new FailureHandler(result));
    if (check.protocol() != Protocol.TLS && check.protocol() != Protocol.HTTPS) {
      request.run();
      return;
    }
    // Without a peer host, there is no SNI, which must not be an IP address (RFC 6066 §3).
    var handler =
        TargetAddresses.literal(host.name()).isPresent()
            ? tls(provider.get()).newHandler(channel.alloc())
            : tls(provider.get()).newHandler(channel.alloc(), host.name(), check.port());
    handler.setHandshakeTimeoutMillis(0);
    var _ =
        handler
            .handshakeFuture()
            .addListener(handshake -> {
              var outcome =
                  handshake.isSuccess()
                      ? verify(check, host, handler)
                      : handshake.cause() instanceof NotSslRecordException
                          ? new ProbeResult.Failed("the port does not speak TLS")
                          : NO_HANDSHAKE;
              if (outcome instanceof ProbeResult.Passed) {
                request.run();
              } else {
                result.complete(outcome);
              }
            });
    channel.pipeline().addFirst(handler);
  }

  private ProbeResult verify(HealthCheck check, ProbeHost host, SslHandler handler) {
    try {
      return check.certificate() == HealthCheck.Certificate.UNVERIFIED
          ? ProbeResult.PASSED
          : certificates.verify(handler.engine().getSession().getPeerCertificates(), host.name());
    } catch (GeneralSecurityException | IOException | RuntimeException _) {
      return new ProbeResult.Failed("the certificate is missing or malformed");
    }
  }

  /// The handshake accepts any certificate, because [#verify] examines it before a request is sent.
  /// Sessions are not resumed, which would hide a changed certificate and save little: TLS 1.3
  /// repeats the key exchange anyway.
  private SslContext tls(SslProvider provider) throws SSLException {
    var tls = contexts.get(provider);
    if (tls == null) {
      tls =
          SslContextBuilder.forClient()
              .sslProvider(provider)
              .ciphers(
                  provider == SslProvider.JDK
                      ? List.of(
                          ((SSLSocketFactory) SSLSocketFactory.getDefault())
                              .getDefaultCipherSuites())
                      : null)
              .trustManager(InsecureTrustManagerFactory.INSTANCE)
              .endpointIdentificationAlgorithm(null)
              .protocols("TLSv1.3", "TLSv1.2")
              .option(OpenSslContextOption.GROUPS, GROUPS.toArray(String[]::new))
              .sessionCacheSize(1)
              .sessionTimeout(1)
              .build();
      contexts.put(provider, tls);
      if (tls instanceof OpenSslContext openSsl) {
        openSsl.sessionContext().setSessionCacheEnabled(false);
      }
    }
    return tls;
  }

  /// Ends the probe when the connection fails or closes.
  private static final class FailureHandler extends ChannelInboundHandlerAdapter {
    private final CompletableFuture<ProbeResult> result;

    FailureHandler(CompletableFuture<ProbeResult> result) {
      this.result = result;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      result.complete(CLOSED);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      result.complete(
          cause instanceof PortUnreachableException
              ? new ProbeResult.Failed("port unreachable")
              : new ProbeResult.Failed("the connection was reset or failed"));
    }
  }
}
