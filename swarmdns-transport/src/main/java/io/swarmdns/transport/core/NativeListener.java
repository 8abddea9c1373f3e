package io.swarmdns.transport.core;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A listening socket that bypasses Netty's channels. Netty only signals when the socket is
/// readable. Confined to the thread of one event loop.
public abstract class NativeListener implements EpollIoHandle, Listener {
  private static final Logger LOG = LoggerFactory.getLogger(NativeListener.class);

  private final FileDescriptor socket;
  private final InetSocketAddress address;
  private @Nullable IoRegistration registration;

  public NativeListener(FileDescriptor socket, InetSocketAddress address) {
    this.socket = socket;
    this.address = address;
  }

  /// Registers the socket with the event loop, and blocks until the loop is polling it.
  public final void listen(IoEventLoop loop) {
    loop.submit(() -> joinEpoll(loop)).syncUninterruptibly();
  }

  /// Makes the event loop report when the socket is readable. epoll is level-triggered, so it also
  /// reports data that has arrived earlier, or that a wakeup has left unread.
  protected final void joinEpoll(IoEventLoop loop) {
    if (registration == null) {
      registration = loop.register(this).syncUninterruptibly().getNow();
    }
    setInterestOps(EpollIoOps.EPOLLIN);
  }

  /// Removes the socket from epoll until [#joinEpoll]. The registration is cancelled, because Netty
  /// cannot reactivate a registration that was set to no events.
  protected final void leaveEpoll() {
    if (registration != null) {
      registration.cancel();
      registration = null;
    }
  }

  /// Sets the epoll events that the event loop reports for this socket.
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
        LOG.warn("cannot close the socket on {}", address, e);
      }
      if (registration != null) {
        // cancel after closing, which has already removed the socket from epoll
        registration.cancel();
      }
    }
  }
}
