package io.swarmdns.transport.tls;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.unix.UnixChannelOption;
import io.netty.handler.codec.quic.Quic;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicServerCodecBuilder;
import io.netty.handler.codec.quic.QuicSslContext;
import io.netty.handler.codec.quic.QuicSslContextBuilder;
import io.netty.handler.codec.quic.QuicStreamChannel;
import io.netty.handler.ssl.SslContext;
import io.swarmdns.transport.core.ChannelListener;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.ConnectionLimits;
import io.swarmdns.transport.core.FrontendOptions;
import io.swarmdns.transport.core.Listener;
import io.swarmdns.transport.core.NettyChannels;
import io.swarmdns.transport.tcp.NettyStream;
import io.swarmdns.transport.tcp.StreamService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// Serves DNS over QUIC (RFC 9250). Each stream is handled like a TCP connection with one query.
/// One event loop serves each listen address, so that a connection survives a change of the
/// client's address.
public record DoqServer(TlsIdentity identity, ConnectionLimits limits, FrontendOptions options) {

  private static final int STREAMS_MAX = 64;
  private static final int UNREAD_BYTES_MAX = 128 << 10;
  private static final int PROTOCOL_ERROR = 2;
  private static final int EXCESSIVE_LOAD = 4;

  static SslContext context(ServerKey identity) throws IOException {
    if (!Quic.isAvailable()) {
      throw new IOException(
          "doq: the native QUIC library cannot be loaded on"
              + " this system; set doq.enabled to false",
          Quic.unavailabilityCause());
    }
    return QuicSslContextBuilder.forServer(
            identity.key(), null, identity.chain().toArray(new X509Certificate[0]))
        .applicationProtocols("doq")
        .build();
  }

  public Listener open(
      EventLoop loop, StreamService service, NettyChannels channels, InetSocketAddress address)
      throws IOException {
    var codec =
        new QuicServerCodecBuilder()
            .sslEngineProvider(
                channel -> ((QuicSslContext) identity.context()).newEngine(channel.alloc()))
            .tokenHandler(new QuicRetryTokens(service.loop()::admitHandshake))
            .maxIdleTimeout(options.streams().idleTimeout().toMillis(), TimeUnit.MILLISECONDS)
            .initialMaxData(UNREAD_BYTES_MAX)
            .initialMaxStreamDataBidirectionalRemote(UNREAD_BYTES_MAX)
            .initialMaxStreamsBidirectional(STREAMS_MAX)
            .handler(
                new ChannelInitializer<QuicChannel>() {
                  @Override
                  protected void initChannel(QuicChannel connection) {
                    admit(connection);
                  }
                })
            .streamHandler(
                new ChannelInitializer<QuicStreamChannel>() {
                  @Override
                  protected void initChannel(QuicStreamChannel stream) {
                    stream
                        .pipeline()
                        .addLast(
                            new SingleQueryValidator(),
                            new NettyStream(service, stream, peer(stream.parent()), address));
                  }
                })
            .build();
    var bootstrap = new Bootstrap().group(loop).handler(codec);
    channels.configureDatagram(bootstrap, address, options.udp());
    bootstrap.option(UnixChannelOption.SO_REUSEPORT, null); // no other socket may bind this address
    return ChannelListener.of(bootstrap.bind(address), "QUIC", address);
  }

  private static InetSocketAddress peer(QuicChannel connection) {
    return (InetSocketAddress) Objects.requireNonNull(connection.remoteSocketAddress());
  }

  private void admit(QuicChannel connection) {
    connection
        .pipeline()
        .addLast(
            new ChannelInboundHandlerAdapter() {
              // Failed handshakes and similar errors are caused by the client, so they are not
              // logged.
              @Override
              public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                var _ = ctx.close();
              }
            });
    var client = ClientPrefix.of(peer(connection).getAddress());
    boolean isCounted = limits.admit(client);
    if (isCounted) {
      var _ = connection.closeFuture().addListener(_ -> limits.release(client));
    }
    if (!isCounted || limits.isOverLimit()) {
      connection.eventLoop().execute(() -> close(connection, EXCESSIVE_LOAD));
    }
  }

  private static void close(QuicChannel connection, int error) {
    var _ = connection.close(true, error, Unpooled.EMPTY_BUFFER);
  }

  /// Closes the connection with a protocol error unless the stream carries a single query with
  /// message ID 0 (RFC 9250 §4.3.3).
  private static final class SingleQueryValidator extends ChannelInboundHandlerAdapter {
    private int lengthAndId;
    private int bytes;

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      var piece = (ByteBuf) message;
      for (int i = 0; i < piece.readableBytes() && bytes + i < Integer.BYTES; i++) {
        lengthAndId = lengthAndId << Byte.SIZE | piece.getUnsignedByte(piece.readerIndex() + i);
      }
      bytes += piece.readableBytes();
      if (bytes >= Integer.BYTES
          && ((char) lengthAndId != 0
              || bytes > StreamService.LENGTH_BYTES + (lengthAndId >>> Short.SIZE))) {
        piece.release();
        close((QuicChannel) ctx.channel().parent(), PROTOCOL_ERROR);
      } else {
        ctx.fireChannelRead(piece);
      }
    }
  }
}
