package io.swarmdns.transport.core;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A socket that takes queries or connections, without Netty's channels: Netty only tells when
/// there is something to read. Belongs to the thread of one event loop.
public abstract class NativeListener implements EpollIoHandle, Listener {
  private static final Logger LOG = LoggerFactory.getLogger(NativeListener.class);

  private final FileDescriptor socket;
  private final InetSocketAddress address;
  private @Nullable IoRegistration registration;

  public NativeListener(FileDescriptor socket, InetSocketAddress address) {
    this.socket = socket;
    this.address = address;
  }

  /// Begins to read, and returns when it has begun.
  public final void listen(IoEventLoop loop) {
    Future<IoRegistration> registered = loop.register(this).syncUninterruptibly();
    loop.submit(
            () -> {
              registration = registered.getNow();
              // Level-triggered: what a wakeup leaves unread wakes the loop again.
              setInterestOps(EpollIoOps.EPOLLIN);
            })
        .syncUninterruptibly();
  }

  /// Changes what the loop is to tell of.
  public final void setInterestOps(EpollIoOps wanted) {
    if (registration != null && socket.isOpen()) {
      registration.submit(wanted);
    }
  }

  @Override
  public final InetSocketAddress address() {
    return address;
  }

  @Override
  public final FileDescriptor fd() {
    return socket;
  }

  @Override
  public final void close() {
    if (socket.isOpen()) {
      try {
        socket.close();
      } catch (IOException e) {
        LOG.warn("closing {}", address, e);
      }
      if (registration != null) {
        registration.cancel(); // after closing, which has taken the socket out of epoll
      }
    }
  }
}
