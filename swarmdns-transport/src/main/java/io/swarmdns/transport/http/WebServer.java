package io.swarmdns.transport.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.swarmdns.system.pki.CertificateValidity;
import io.swarmdns.transport.core.ChannelListener;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.ConnectionLimits;
import io.swarmdns.transport.core.HttpOptions;
import io.swarmdns.transport.core.IoTransport;
import io.swarmdns.transport.core.LocalAddresses;
import io.swarmdns.transport.core.NettyChannels;
import io.swarmdns.transport.core.StreamOptions;
import io.swarmdns.transport.tls.TlsIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.TrustManager;

/// An HTTP/1.1 server for handlers that block. Each connection has a virtual thread, and the
/// sockets have their own event loop, separate from those that answer DNS queries. Thread-safe.
public final class WebServer implements AutoCloseable {

  /// Allows 2,048 connections in total, and 512 per client.
  static final StreamOptions LIMITS =
      new StreamOptions(2_048, 512, 32, 64, Duration.ofSeconds(30), 0, 128 << 10, 128 << 20);

  private final IoTransport transport;
  private final NettyChannels channels;
  private final EventLoopGroup loop;
  private final List<TlsIdentity> identities = new CopyOnWriteArrayList<>();

  /// Handles HTTP requests.
  @FunctionalInterface
  public interface Handler {
    /// Handles one request. An exception closes the connection, so that the client cannot mistake a
    /// partial response for a complete one.
    void handle(WebExchange exchange) throws IOException;
  }

  public WebServer(IoTransport wanted) throws IOException {
    transport = wanted.resolve();
    channels = new NettyChannels(transport);
    loop =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("http", true), channels.ioHandlers());
  }

  /// Starts listening for one service.
  ///
  /// @param clients if present, client certificates are requested and verified with this trust
  ///   manager
  /// @throws IOException if an address cannot be bound, or a TLS file is unusable
  public void open(HttpOptions options, Optional<TrustManager> clients, Handler handler)
      throws IOException {
    var secure = secure(options, clients);
    var limits = new ConnectionLimits(LIMITS);
    var initializer =
        new ChannelInitializer<Channel>() {
          @Override
          protected void initChannel(Channel channel) {
            if (channel.remoteAddress() instanceof InetSocketAddress peer
                && options.admits(peer.getAddress())
                && admit(channel, ClientPrefix.of(peer.getAddress()), limits)) {
              secure.accept(channel);
              channel
                  .pipeline()
                  .addLast(
                      new HttpServerCodec(),
                      new WebConnection(channel, peer.getAddress(), options, handler));
            } else {
              var _ = channel.close();
            }
          }
        };
    for (var configured : options.listen()) {
      for (var address : LocalAddresses.of(configured, transport)) {
        var bootstrap = new ServerBootstrap().group(loop).childHandler(initializer);
        channels.configureServer(bootstrap, address, LIMITS);
        var _ = ChannelListener.of(bootstrap.bind(address), "HTTP", address);
      }
    }
  }

  private Consumer<Channel> secure(HttpOptions options, Optional<TrustManager> clients)
      throws IOException {
    if (options.tls().isEmpty()) {
      return _ -> {};
    }
    var identity =
        new TlsIdentity(
                options.tls().get(),
                Thread::startVirtualThread,
                new TlsIdentity.Profile(List.of("http/1.1"), clients))
            .watchFiles(loop);
    identities.add(identity);
    return channel -> {
      channel.pipeline().addLast(new PlainHttpRefusal());
      identity.secure(channel);
    };
  }

  private static boolean admit(Channel channel, ClientPrefix client, ConnectionLimits limits) {
    if (!limits.admit(client)) {
      return false;
    }
    var _ = channel.closeFuture().addListener(_ -> limits.release(client));
    return !limits.isOverLimit();
  }

  public List<CertificateValidity> certificates() {
    return identities.stream().map(TlsIdentity::validity).toList();
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
