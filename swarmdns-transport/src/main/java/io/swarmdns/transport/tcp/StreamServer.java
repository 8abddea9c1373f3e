package io.swarmdns.transport.tcp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.swarmdns.transport.core.ChannelListener;
import io.swarmdns.transport.core.Listener;
import io.swarmdns.transport.core.NettyChannels;
import io.swarmdns.transport.core.StreamOptions;
import io.swarmdns.transport.core.TrustedProxies;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.Consumer;

/// Accepts the connections of one protocol on Netty channels, and distributes them over the event
/// loops round-robin.
public final class StreamServer {
  private final StreamProtocol protocol;
  private final Map<IoEventLoop, StreamService> services;
  private final Consumer<Channel> prepare;
  private final NettyChannels channels;
  private final StreamOptions options;

  /// @param services the service of each event loop
  /// @param prepare adds the handlers that precede DNS message framing, such as TLS, to a new
  ///   connection's pipeline
  public StreamServer(
      StreamProtocol protocol,
      Map<IoEventLoop, StreamService> services,
      Consumer<Channel> prepare,
      NettyChannels channels,
      StreamOptions options) {
    this.protocol = protocol;
    this.services = Map.copyOf(services);
    this.prepare = prepare;
    this.channels = channels;
    this.options = options;
  }

  /// Listens on the address. SO_REUSEPORT is not set, so no other process can listen on it.
  public Listener open(
      EventLoop acceptor, EventLoopGroup loops, InetSocketAddress address, TrustedProxies proxies)
      throws IOException {
    ServerBootstrap bootstrap =
        new ServerBootstrap().group(acceptor, loops).childHandler(new Initializer(proxies));
    channels.configureServer(bootstrap, address, options);
    return ChannelListener.of(bootstrap.bind(address), protocol.toString(), address);
  }

  private final class Initializer extends ChannelInitializer<Channel> {
    private final TrustedProxies proxies;

    Initializer(TrustedProxies proxies) {
      this.proxies = proxies;
    }

    @Override
    protected void initChannel(Channel channel) {
      StreamService service = services.get(channel.eventLoop());
      // The remote address is missing if the client has already disconnected.
      if (service != null
          && channel.remoteAddress() instanceof InetSocketAddress remote
          && channel.localAddress() instanceof InetSocketAddress local) {
        var stream = new NettyStream(service, channel, remote, local);
        stream.connection().expectProxyHeaderFrom(proxies);
        if (stream.connection().awaitsProxyHeader()) {
          channel.pipeline().addLast(new ProxyHeaderHandler(stream.connection()));
        }
        prepare.accept(channel);
        channel.pipeline().addLast(stream);
      } else {
        var _ = channel.close();
      }
    }
  }

  /// Removes the PROXY protocol header from the input, so that it does not reach the TLS handler.
  private static final class ProxyHeaderHandler extends ChannelInboundHandlerAdapter {
    private final StreamConnection connection;

    ProxyHeaderHandler(StreamConnection connection) {
      this.connection = connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      if (connection.readProxyHeader(bytes)) {
        ctx.pipeline().remove(this);
        ctx.fireChannelRead(bytes);
      } else {
        bytes.release();
      }
    }
  }
}
