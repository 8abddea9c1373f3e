package io.swarmdns.transport.core;

import io.netty.channel.unix.FileDescriptor;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;

/// Makes and binds sockets. All numbers are those of Linux on x86-64 and ARM.
final class LinuxSocket {
  static final int SOL_SOCKET = 1;
  static final int IPPROTO_IPV6 = 41;
  private static final int IPV6_V6ONLY = 26;

  /// What a socket speaks.
  enum Kind {
    TCP(1),
    UDP(2);

    private final int type;

    Kind(int type) {
      this.type = type;
    }
  }

  private LinuxSocket() {}

  /// Whether the kernel knows the family of the address: there are some without IPv6.
  static boolean isFamilySupported(InetSocketAddress address) {
    MemorySegment errno = LinuxSyscalls.newErrno();
    try {
      create(errno, Kind.UDP, address).close();
      return true;
    } catch (IOException e) {
      return LinuxSyscalls.errno(errno)
          != LinuxSyscalls.EAFNOSUPPORT; // else whoever needs one is told
    }
  }

  /// A nonblocking socket for the family of the address.
  static FileDescriptor create(MemorySegment errno, Kind kind, InetSocketAddress address)
      throws IOException {
    int type = kind.type | LinuxSyscalls.SOCK_NONBLOCK | LinuxSyscalls.SOCK_CLOEXEC;
    try {
      return new FileDescriptor(LinuxSyscalls.socket(errno, LinuxAddress.family(address), type));
    } catch (IOException e) {
      throw cannotListen(kind, address, e); // a machine without IPv6, say
    }
  }

  static void bind(MemorySegment errno, Kind kind, FileDescriptor socket, InetSocketAddress address)
      throws IOException {
    try {
      if (!isV4(address)) {
        // IPv4 has sockets of its own, so that no client shows up with a mapped address.
        LinuxSyscalls.setsockopt(errno, socket.intValue(), IPPROTO_IPV6, IPV6_V6ONLY, 1);
      }
      LinuxSyscalls.bind(errno, socket.intValue(), LinuxAddress.encode(address));
    } catch (IOException e) {
      throw cannotListen(kind, address, e);
    }
  }

  private static IOException cannotListen(Kind kind, InetSocketAddress address, IOException cause) {
    String message =
        "cannot listen on "
            + kind
            + " "
            + SocketAddressText.of(address)
            + ": "
            + cause.getMessage();
    return (IOException) new BindException(message).initCause(cause);
  }

  static boolean isV4(InetSocketAddress address) {
    return address.getAddress() instanceof Inet4Address;
  }
}
