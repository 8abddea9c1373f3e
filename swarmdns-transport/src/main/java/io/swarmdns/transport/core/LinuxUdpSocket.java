package io.swarmdns.transport.core;

import io.netty.channel.unix.FileDescriptor;
import io.swarmdns.transport.core.LinuxSocket.Kind;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens UDP sockets for [NativeUdpListener]. All numbers are those of Linux on x86-64 and ARM.
public final class LinuxUdpSocket {
  private static final Logger LOG = LoggerFactory.getLogger(LinuxUdpSocket.class);

  private static final int SOL_SOCKET = LinuxSocket.SOL_SOCKET;
  private static final int SO_SNDBUF = 7;
  private static final int SO_RCVBUF = 8;
  private static final int SO_REUSEPORT = 15;
  private static final int SO_SNDBUFFORCE = 32;
  private static final int SO_RCVBUFFORCE = 33;

  public static final int SOL_UDP = 17;
  public static final int UDP_SEGMENT = 103;

  private static final int IPPROTO_IP = 0;
  private static final int IP_PKTINFO = 8;
  private static final int IP_MTU_DISCOVER = 10;
  private static final int IP_PMTUDISC_OMIT = 5;

  private static final int IPPROTO_IPV6 = LinuxSocket.IPPROTO_IPV6;
  private static final int IPV6_MTU_DISCOVER = 23;
  private static final int IPV6_MTU = 24;
  private static final int IPV6_RECVPKTINFO = 49;
  private static final int IPV6_PMTUDISC_OMIT = 5;
  private static final int IPV6_MTU_MIN_BYTES = 1280;

  private LinuxUdpSocket() {}

  /// Fails when anything else receives on this address.
  ///
  /// Sockets opened with SO_REUSEPORT let in every further one of the same user, so a second daemon
  /// would silently take half of the queries. A socket without that option is refused where any
  /// socket is: it is bound here for a moment as a probe. Two daemons that start at once could both
  /// pass, but the TCP listener of the same address is bound before, without SO_REUSEPORT, and the
  /// kernel gives that one to only one of them.
  public static void requireFree(InetSocketAddress address) throws IOException {
    MemorySegment errno = LinuxSyscalls.newErrno();
    FileDescriptor probe = LinuxSocket.create(errno, Kind.UDP, address);
    try {
      LinuxSocket.bind(errno, Kind.UDP, probe, address);
    } finally {
      probe.close();
    }
  }

  /// A nonblocking socket, bound with SO_REUSEPORT beside those of the other event loops.
  public static FileDescriptor open(InetSocketAddress address, UdpOptions options)
      throws IOException {
    MemorySegment errno = LinuxSyscalls.newErrno();
    FileDescriptor socket = LinuxSocket.create(errno, Kind.UDP, address);
    try {
      int fd = socket.intValue();
      LinuxSyscalls.setsockopt(errno, fd, SOL_SOCKET, SO_REUSEPORT, 1);
      setBuffer(errno, fd, SO_RCVBUFFORCE, SO_RCVBUF, options.receiveBufferBytes());
      setBuffer(errno, fd, SO_SNDBUFFORCE, SO_SNDBUF, options.sendBufferBytes());
      ignorePathMtu(errno, fd, address);
      if (address.getAddress().isAnyLocalAddress()) {
        enablePacketInfo(errno, fd, address);
      }
      LinuxSocket.bind(errno, Kind.UDP, socket, address);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /// Whether the kernel cuts a message into datagrams (since 4.18). Older ones would send it whole.
  public static boolean supportsGso(InetSocketAddress address) throws IOException {
    MemorySegment errno = LinuxSyscalls.newErrno();
    FileDescriptor probe = LinuxSocket.create(errno, Kind.UDP, address);
    try {
      LinuxSyscalls.setsockopt(errno, probe.intValue(), SOL_UDP, UDP_SEGMENT, 0);
      return true;
    } catch (IOException e) {
      return false;
    } finally {
      probe.close();
    }
  }

  /// With CAP_NET_ADMIN the kernel grants what is asked; without it, up to its own limit.
  private static void setBuffer(MemorySegment errno, int fd, int force, int option, int bytes)
      throws IOException {
    try {
      LinuxSyscalls.setsockopt(errno, fd, SOL_SOCKET, force, bytes);
    } catch (IOException e) {
      LinuxSyscalls.setsockopt(errno, fd, SOL_SOCKET, option, bytes);
    }
  }

  /// Logs what the kernel has cut of the buffers asked for; the same for all sockets.
  public static void reportBuffers(FileDescriptor socket, UdpOptions options) throws IOException {
    SocketBuffers granted = granted(socket);
    report("receive", granted.receiveBytes(), options.receiveBufferBytes(), "net.core.rmem_max");
    report("send", granted.sendBytes(), options.sendBufferBytes(), "net.core.wmem_max");
  }

  private static void report(String direction, int granted, int asked, String limit) {
    if (granted < asked) {
      LOG.warn(
          "UDP {} buffers have {} bytes, not {}: raise sysctl {}, or give the node CAP_NET_ADMIN",
          direction,
          granted,
          asked,
          limit);
    }
  }

  /// What the kernel has granted. It says double, for its own bookkeeping.
  static SocketBuffers granted(FileDescriptor socket) throws IOException {
    MemorySegment errno = LinuxSyscalls.newErrno();
    int fd = socket.intValue();
    return new SocketBuffers(
        LinuxSyscalls.getsockopt(errno, fd, SOL_SOCKET, SO_RCVBUF) / 2,
        LinuxSyscalls.getsockopt(errno, fd, SOL_SOCKET, SO_SNDBUF) / 2);
  }

  /// Sizes of a socket's buffers.
  record SocketBuffers(int receiveBytes, int sendBytes) {}

  /// Answers must not be shaped by forged "packet too big" messages, which make fragments that an
  /// attacker can replace (RFC 9715 §3.1). OMIT takes the interface's MTU and clears DF; IPv6 is
  /// sent as for the smallest MTU that every link carries.
  private static void ignorePathMtu(MemorySegment errno, int fd, InetSocketAddress address)
      throws IOException {
    if (LinuxSocket.isV4(address)) {
      LinuxSyscalls.setsockopt(errno, fd, IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_OMIT);
    } else {
      LinuxSyscalls.setsockopt(errno, fd, IPPROTO_IPV6, IPV6_MTU_DISCOVER, IPV6_PMTUDISC_OMIT);
      LinuxSyscalls.setsockopt(errno, fd, IPPROTO_IPV6, IPV6_MTU, IPV6_MTU_MIN_BYTES);
    }
  }

  /// Makes the kernel tell to which of its addresses each query was sent.
  private static void enablePacketInfo(MemorySegment errno, int fd, InetSocketAddress address)
      throws IOException {
    if (LinuxSocket.isV4(address)) {
      LinuxSyscalls.setsockopt(errno, fd, IPPROTO_IP, IP_PKTINFO, 1);
    } else {
      LinuxSyscalls.setsockopt(errno, fd, IPPROTO_IPV6, IPV6_RECVPKTINFO, 1);
    }
  }
}
