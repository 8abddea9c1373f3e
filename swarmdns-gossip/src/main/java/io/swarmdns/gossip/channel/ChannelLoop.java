package io.swarmdns.gossip.channel;

import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.swarmdns.gossip.identity.ClusterTrust;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/// A thread with connections to peers of its own. Whoever works on that thread sends and receives
/// without waking another, and what it does holds up none of the node's other connections.
/// Thread-safe.
public final class ChannelLoop implements AutoCloseable {
  private final MultiThreadIoEventLoopGroup group;
  private final EventLoop loop;
  private final PeerChannels channels;

  public ChannelLoop(String threadName, ClusterTrust trust) throws SSLException {
    group =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory(threadName, true), NioIoHandler.newFactory());
    loop = group.next();
    channels =
        new PeerChannels(
            trust, builder -> builder.eventLoopGroup(group).channelType(NioSocketChannel.class));
  }

  /// The connections. What comes by them is handed over by the thread, but for the end of a call
  /// whose connection was never made.
  public PeerChannels channels() {
    return channels;
  }

  /// Runs a task on the thread, after those that it was given before.
  ///
  /// @throws RejectedExecutionException after closing
  public void run(Runnable task) {
    loop.execute(task);
  }

  /// Runs a task on the thread later.
  public void schedule(long nanos, Runnable task) {
    var _ = loop.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  /// Closes the connections and ends the thread once it has run what it was given.
  @Override
  public void close() {
    channels.close();
    var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
