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
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// A TCP connection without Netty's channels, as [NativeUdpListener] is a socket without them.
///
/// Most connections carry one query. Such a one takes six system calls: accept, receive, send,
/// epoll_ctl, receive (its end) and close; a channel makes fifteen. Runs on its event loop's
/// thread.
final class NativeTcpStream implements EpollIoHandle, StreamSocket {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(NativeTcpStream.class));

  /// Errors are always told of.
  private static final EpollIoOps ERRORS_ONLY = EpollIoOps.EPOLLERR;

  private final NativeTcpContext context;
  private final FileDescriptor socket;
  private final StreamConnection connection;
  private @Nullable IoRegistration registration;

  /// What epoll was told last.
  private @Nullable EpollIoOps interestOps;

  /// Answers that the kernel has not taken yet.
  private @Nullable ByteBuf unsent;

  private boolean reading = true;
  private boolean finishing;

  NativeTcpStream(NativeTcpContext context, FileDescriptor socket, ClientPrefix client, int port) {
    this.context = context;
    this.socket = socket;
    this.connection = new StreamConnection(context.service(), this, client, port);
  }

  /// Begins to answer.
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
    read(); // the first query is there already, most likely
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
    } else {
      close(); // nobody asked for more than errors and resets
    }
  }

  /// The event loop must outlive every connection, and what fails, if only for want of memory, must
  /// not be asked for again.
  private void fail(Throwable cause) {
    LOG.warn("a TCP connection failed and is reset", cause);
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

  /// Tells epoll what is waited for, if that has changed.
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
      LOG.warn("closing a TCP connection", e); // it is closed all the same
    }
    if (registration != null) {
      registration.cancel(); // after closing, which has taken the socket out of epoll
    }
    if (unsent != null) {
      unsent.release();
      unsent = null;
    }
    connection.closed();
  }
}
