package io.swarmdns.transport.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoEvent;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.LinuxSyscalls;
import io.swarmdns.transport.core.LinuxTcpSocket;
import io.swarmdns.transport.core.TrustedProxies;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// A TCP connection that uses system calls directly instead of a Netty channel, as
/// [NativeUdpListener] does for UDP.
///
/// Most connections carry a single query. Such a connection takes seven system calls here (accept,
/// receive, send, epoll_ctl, poll for another connection, receive for the end of the stream, and
/// close), compared with fifteen for a Netty channel. A wildcard listener adds getsockname.
/// Confined to its event loop's thread.
final class NativeTcpStream implements EpollIoHandle, StreamSocket {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(NativeTcpStream.class));

  /// The interest set while reading is paused. epoll always reports errors.
  private static final EpollIoOps ERRORS_ONLY = EpollIoOps.EPOLLERR;

  private final NativeTcpContext context;
  private final FileDescriptor socket;
  private final StreamConnection connection;
  private @Nullable IoRegistration registration;

  /// The interest set that was last submitted to epoll.
  private @Nullable EpollIoOps interestOps;

  /// Response bytes that the kernel has not accepted yet.
  private @Nullable ByteBuf unsent;

  /// The first event may belong to a connection with the same descriptor that was evicted during
  /// the same wakeup, so that event never closes a paused connection. epoll repeats a real error.
  private boolean hasHadEvent;

  private boolean reading = true;
  private boolean finishing;

  NativeTcpStream(
      NativeTcpContext context,
      FileDescriptor socket,
      ClientPrefix client,
      int port,
      ClientPrefix local,
      TrustedProxies proxies) {
    this.context = context;
    this.socket = socket;
    this.connection = new StreamConnection(context.service(), this, client, port, local);
    connection.expectProxyHeaderFrom(proxies);
  }

  /// Starts serving the connection.
  void open() {
    try {
      begin();
    } catch (RuntimeException | Error e) {
      fail(e);
    }
    context.service().connectionServed();
  }

  private void begin() {
    if (!connection.opened()) {
      close();
      return;
    }
    read(); // the first query has usually arrived already
    if (socket.isOpen()) {
      registration = context.eventLoop().register(this).getNow();
      updateInterestOps();
    }
  }

  @Override
  public FileDescriptor fd() {
    return socket;
  }

  @Override
  public void handle(IoRegistration ignored, IoEvent event) {
    try {
      handle(((EpollIoEvent) event).ops());
    } catch (RuntimeException | Error e) {
      fail(e);
    }
    context.service().connectionServed();
  }

  private void handle(EpollIoOps ready) {
    if (ready.contains(EpollIoOps.EPOLLOUT)) {
      sendMore();
    } else if (reading) {
      read();
    } else if (hasHadEvent) {
      close(); // reading is paused, so the event is an error or a reset
    }
    hasHadEvent = true;
  }

  /// Resets the connection after an exception. The event loop must survive any connection, and a
  /// failed operation must not be retried, even if it failed only for lack of memory.
  private void fail(Throwable cause) {
    LOG.warn("resetting a TCP connection after an internal error", cause);
    abort();
  }

  private void sendMore() {
    flush();
    if (unsentBytes() <= context.service().options().writeBufferBytes() / 2) {
      connection.resume();
    }
  }

  private void read() {
    int bytes = context.receive(socket.intValue());
    if (bytes > 0) {
      connection.received(context.input(bytes));
      connection.receivedAll();
    } else if (bytes == 0) {
      reading = false;
      connection.inputEnded();
      updateInterestOps();
    } else if (!isRetryable()) {
      close();
    }
  }

  @Override
  public void write(ByteBuf answers) {
    if (!socket.isOpen()) {
      answers.release();
    } else if (unsent == null) {
      unsent = answers;
    } else {
      unsent.discardSomeReadBytes().writeBytes(answers);
      answers.release();
    }
  }

  @Override
  public void flush() {
    ByteBuf out = unsent;
    if (out == null) {
      return;
    }
    int sent = context.send(socket.intValue(), out);
    if (sent < 0 && !isRetryable()) {
      close();
      return;
    }
    out.skipBytes(Math.max(sent, 0));
    if (!out.isReadable()) {
      out.release();
      unsent = null;
      if (finishing) {
        close();
      }
    }
    updateInterestOps();
  }

  private boolean isRetryable() {
    int errno = context.errno();
    return errno == LinuxSyscalls.EAGAIN || errno == LinuxSyscalls.EINTR;
  }

  /// Updates the socket's epoll interest set if it has changed.
  private void updateInterestOps() {
    EpollIoOps wanted = reading ? EpollIoOps.EPOLLIN : ERRORS_ONLY;
    if (unsent != null) {
      wanted = wanted.with(EpollIoOps.EPOLLOUT);
    }
    if (registration != null && socket.isOpen() && !wanted.equals(interestOps)) {
      interestOps = wanted;
      registration.submit(wanted);
    }
  }

  @Override
  public boolean isWritable() {
    return unsentBytes() < context.service().options().writeBufferBytes();
  }

  @Override
  public long unsentBytes() {
    return unsent == null ? 0 : unsent.readableBytes();
  }

  @Override
  public void limitUnsent() {
    if (socket.isOpen()) {
      LinuxTcpSocket.limitUnsent(socket);
    }
  }

  @Override
  public void pause() {
    reading = false;
    updateInterestOps();
  }

  @Override
  public void resume() {
    reading = true;
    updateInterestOps();
  }

  @Override
  public void finish() {
    finishing = true;
    if (unsent == null) {
      close();
    } else {
      flush();
    }
  }

  @Override
  public void abort() {
    if (socket.isOpen()) {
      LinuxTcpSocket.resetOnClose(socket);
      close();
    }
  }

  @Override
  public void close() {
    if (!socket.isOpen()) {
      return;
    }
    try {
      socket.close();
    } catch (IOException e) {
      LOG.warn(
          "error while closing a TCP connection",
          e); // the descriptor is released despite the error
    }
    if (registration != null) {
      // cancel after closing, which has already removed the socket from epoll
      registration.cancel();
    }
    if (unsent != null) {
      unsent.release();
      unsent = null;
    }
    connection.closed();
  }
}
