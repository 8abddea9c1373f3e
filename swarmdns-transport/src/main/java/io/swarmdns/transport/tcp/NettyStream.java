package io.swarmdns.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.FrontendCounters.Counter;
import io.swarmdns.transport.core.NettyChannels;
import java.net.InetSocketAddress;

/// A connection on a Netty channel. Used for TLS, HTTPS and QUIC, and for TCP when
/// [NativeTcpListener] is not in use.
public final class NettyStream extends ChannelInboundHandlerAdapter implements StreamSocket {
  private final StreamService service;
  private final Channel channel;
  private final StreamConnection connection;
  private long heldBytes;

  public NettyStream(
      StreamService service, Channel channel, InetSocketAddress remote, InetSocketAddress local) {
    this.service = service;
    this.channel = channel;
    this.connection =
        new StreamConnection(
            service,
            this,
            ClientPrefix.of(remote.getAddress()),
            remote.getPort(),
            ClientPrefix.of(local.getAddress()));
  }

  public StreamService service() {
    return service;
  }

  public StreamConnection connection() {
    return connection;
  }

  /// Adjusts the amount of memory that earlier pipeline handlers hold for this connection. A
  /// negative value means that memory was released.
  public void addHeldBytes(long bytes) {
    heldBytes += bytes;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    if (!connection.opened()) {
      close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    connection.closed();
    service.connectionServed();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    connection.received((ByteBuf) message);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    connection.receivedAll();
    service.connectionServed();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    connection.resume();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    switch (event) {
      case ChannelInputShutdownEvent ended -> connection.inputEnded();
      case SslCloseCompletionEvent ended -> tlsEnded();
      case SslHandshakeCompletionEvent done ->
          service.count(done.isSuccess() ? Counter.TLS_HANDSHAKES : Counter.TLS_HANDSHAKES_FAILED);
      default -> {}
    }
  }

  /// Handles the client's TLS close_notify. TLS 1.3 allows the client to close only its sending
  /// side (RFC 8446 §6.1).
  private void tlsEnded() {
    if (channel.pipeline().get(SslHandler.class).engine().isOutboundDone()) {
      connection.outputEnded();
    } else {
      connection.inputEnded();
    }
  }

  /// Closes the connection without logging. Resets, invalid TLS records and similar errors are
  /// caused by the client.
  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    close();
  }

  @Override
  public void write(ByteBuf answers) {
    // QUIC streams do not support the void promise.
    var _ =
        channel.write(
            answers,
            service.protocol() == StreamProtocol.QUIC
                ? channel.newPromise()
                : channel.voidPromise());
  }

  @Override
  public void flush() {
    channel.flush();
  }

  @Override
  public boolean isWritable() {
    return channel.isWritable();
  }

  @Override
  public long unsentBytes() {
    ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
    return heldBytes + (unsent == null ? 0 : unsent.totalPendingWriteBytes());
  }

  @Override
  public void limitUnsent() {
    NettyChannels.limitUnsent(channel);
  }

  @Override
  public void pause() {
    channel.config().setAutoRead(false);
  }

  @Override
  public void resume() {
    channel.config().setAutoRead(true);
  }

  @Override
  public void finish() {
    channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void close() {
    var _ = channel.close();
  }

  @Override
  public void abort() {
    if (service.protocol() == StreamProtocol.QUIC) {
      var _ = channel.parent().close();
      return;
    }
    channel.config().setOption(ChannelOption.SO_LINGER, 0);
    // Bypass the pipeline, because the TLS handler would wait for unsent data.
    channel.unsafe().close(channel.voidPromise());
  }

  @Override
  public boolean usesTls() {
    return channel.pipeline().get(SslHandler.class) != null;
  }
}
