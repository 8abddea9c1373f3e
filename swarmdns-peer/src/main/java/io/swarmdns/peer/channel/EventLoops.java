package io.swarmdns.peer.channel;

import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/// Event loop threads for gRPC connections that must not be delayed by the node's other
/// connections. Like gRPC's default threads, they use epoll if it is available. Thread-safe.

public final class EventLoops implements AutoCloseable {
  private static final long QUIET_MILLIS = 500;
  private static final long CLOSE_MILLIS_MAX = 2_000;

  private final EventLoopGroup group;

  /// Starts all threads immediately, so that they inherit the caller's priority.
  public EventLoops(String threadName, int count) {
    group =
        new MultiThreadIoEventLoopGroup(
            count,
            new DefaultThreadFactory(threadName, true),
            Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    group.forEach(loop -> loop.execute(() -> {}));
  }

  /// Returns each of the loops in turn.
  public EventLoop next() {
    return group.next();
  }

  /// Makes a server use these loops.
  public NettyServerBuilder configure(NettyServerBuilder server) {
    return server
        .bossEventLoopGroup(group)
        .workerEventLoopGroup(group)
        .channelType(
            Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class);
  }

  /// Makes a channel use one loop from [#next].
  public static NettyChannelBuilder configure(NettyChannelBuilder channel, EventLoop loop) {
    return channel
        .eventLoopGroup(loop)
        .channelType(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class);
  }

  /// Stops the threads, and waits for them. With NIO, only this guarantees that the port of a
  /// closed server is free again.
  public void closeAndWait() {
    group
        .shutdownGracefully(0, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(CLOSE_MILLIS_MAX);
  }

  /// Stops the threads once connections that are closing have submitted their last tasks.
  @Override
  public void close() {
    var _ = group.shutdownGracefully(QUIET_MILLIS, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }
}
