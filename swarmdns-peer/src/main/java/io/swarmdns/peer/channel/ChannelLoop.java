package io.swarmdns.peer.channel;

import io.netty.channel.EventLoop;
import io.swarmdns.peer.identity.ClusterTrust;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/// An event loop thread with its own connections to peers. Code on this thread sends and receives
/// without waking another thread. The node's other connections use other threads, so this code
/// cannot delay them. Thread-safe.
public final class ChannelLoop implements AutoCloseable {
  private final EventLoops group;
  private final EventLoop loop;
  private final PeerChannels channels;

  public ChannelLoop(String threadName, ClusterTrust trust) throws SSLException {
    group = new EventLoops(threadName, 1);
    loop = group.next();
    channels =
        new PeerChannels(
            ChannelTls.busyClient(trust),
            builder ->
                EventLoops.configure(builder, loop).intercept(new RecoveryInterceptor(trust)));
  }

  /// Returns this loop's connections. Their callbacks run on the loop's thread, but a failure to
  /// connect can be reported on another thread.
  public PeerChannels channels() {
    return channels;
  }

  /// Runs a task on the loop's thread, after all previously submitted tasks.
  ///
  /// @throws RejectedExecutionException if the loop is closed
  public void run(Runnable task) {
    loop.execute(task);
  }

  /// Runs a task on the loop's thread after a delay.
  public void schedule(long nanos, Runnable task) {
    var _ = loop.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  /// Closes the connections, and stops the thread after it has run the submitted tasks.
  @Override
  public void close() {
    channels.close();
    group.close();
  }
}
