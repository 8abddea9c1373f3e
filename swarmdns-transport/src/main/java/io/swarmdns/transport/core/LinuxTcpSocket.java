package io.swarmdns.transport.core;

import io.netty.channel.unix.FileDescriptor;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the sockets that [NativeTcpListener] accepts connections on. All numbers are those of
/// Linux on x86-64 and ARM.
public final class LinuxTcpSocket {
  private static final Logger LOG = LoggerFactory.getLogger(LinuxTcpSocket.class);

  private static final int SO_REUSEADDR = 2;
  private static final int SO_RCVBUF = 8;
  private static final int SO_LINGER = 13;
  private static final int IPPROTO_TCP = 6;
  private static final int TCP_NODELAY = 1;
  private static final int TCP_NOTSENT_LOWAT = 25;

  private LinuxTcpSocket() {}

  /// A nonblocking socket that listens, without SO_REUSEPORT: nobody else can listen there.
  public static FileDescriptor listen(InetSocketAddress address) throws IOException {
    MemorySegment errno = LinuxSyscalls.newErrno();
    FileDescriptor socket = LinuxSocket.create(errno, LinuxSocket.Kind.TCP, address);
    try {
      int fd = socket.intValue();
      LinuxSyscalls.setsockopt(errno, fd, LinuxSocket.SOL_SOCKET, SO_REUSEADDR, 1);
      // Connections inherit these, and need no calls of their own.
      int buffer = NettyChannels.STREAM_RECEIVE_BUFFER_BYTES;
      LinuxSyscalls.setsockopt(errno, fd, LinuxSocket.SOL_SOCKET, SO_RCVBUF, buffer);
      LinuxSyscalls.setsockopt(errno, fd, IPPROTO_TCP, TCP_NODELAY, 1);
      LinuxSocket.bind(errno, LinuxSocket.Kind.TCP, socket, address);
      LinuxSyscalls.listen(errno, fd, NettyChannels.BACKLOG);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /// The address that was asked for, with the port that the socket has.
  public static InetSocketAddress boundAddress(FileDescriptor socket, InetSocketAddress asked)
      throws IOException {
    MemorySegment name = LinuxAddress.encode(asked);
    LinuxSyscalls.getsockname(LinuxSyscalls.newErrno(), socket.intValue(), name);
    return new InetSocketAddress(asked.getAddress(), LinuxAddress.port(name.address()));
  }

  /// See [StreamSocket#limitUnsent].
  public static void limitUnsent(FileDescriptor socket) {
    try {
      int bytes = NettyChannels.STREAM_UNSENT_BYTES;
      LinuxSyscalls.setsockopt(
          LinuxSyscalls.newErrno(), socket.intValue(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, bytes);
    } catch (IOException e) {
      LOG.debug("a connection holds more than it should", e);
    }
  }

  /// Closing will reset the connection, whatever waits to be sent; without it, should the kernel
  /// refuse, closing leaves that to the kernel.
  public static void resetOnClose(FileDescriptor socket) {
    try {
      // struct linger: on, for 0 seconds
      LinuxSyscalls.setsockopt(
          LinuxSyscalls.newErrno(), socket.intValue(), LinuxSocket.SOL_SOCKET, SO_LINGER, 1, 0);
    } catch (IOException e) {
      LOG.debug("a connection is closed without a reset", e);
    }
  }
}
