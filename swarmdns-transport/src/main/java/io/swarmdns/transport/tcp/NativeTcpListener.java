package io.swarmdns.transport.tcp;

import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.concurrent.Future;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.system.RateLimitedLogger;
import io.swarmdns.transport.core.ClientPrefix;
import io.swarmdns.transport.core.LinuxAddress;
import io.swarmdns.transport.core.LinuxSyscalls;
import io.swarmdns.transport.core.LinuxTcpSocket;
import io.swarmdns.transport.core.NativeListener;
import io.swarmdns.transport.core.TrustedProxies;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/// Accepts the TCP connections of one address and distributes them over the event loops
/// round-robin. Runs on one of those event loops.
public final class NativeTcpListener extends NativeListener {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(NativeTcpListener.class));

  /// The maximum number of connections to accept before yielding to other sockets.
  private static final int ACCEPTS_PER_WAKEUP_MAX = 16;

  /// The pause in accepting connections after the kernel has run out of file descriptors or memory.
  private static final long ACCEPT_BACKOFF_MILLIS = 1_000;

  private final List<NativeTcpContext> loops;
  private final NativeTcpContext own;
  private final TrustedProxies proxies;
  private final ClientPrefix bound;
  private final MemorySegment errno = LinuxSyscalls.newErrno();
  private final MemorySegment client = Arena.ofAuto().allocate(LinuxAddress.BYTES_MAX, Long.BYTES);
  private final MemorySegment local = Arena.ofAuto().allocate(LinuxAddress.BYTES_MAX, Long.BYTES);
  private final MemorySegment clientLength = Arena.ofAuto().allocate(ValueLayout.JAVA_INT);
  private final MemorySegment scratch = Arena.ofAuto().allocate(ValueLayout.JAVA_LONG);
  private int next;

  private NativeTcpListener(
      List<NativeTcpContext> loops,
      NativeTcpContext own,
      FileDescriptor socket,
      InetSocketAddress address,
      TrustedProxies proxies) {
    super(socket, address);
    this.loops = List.copyOf(loops);
    this.own = own;
    this.proxies = proxies;
    this.bound = ClientPrefix.of(address.getAddress());
  }

  /// Listens on the address. Connections are accepted on the event loop of `own`, which must be one
  /// of `loops`.
  public static NativeTcpListener open(
      List<NativeTcpContext> loops,
      NativeTcpContext own,
      InetSocketAddress address,
      TrustedProxies proxies)
      throws IOException {
    FileDescriptor socket = LinuxTcpSocket.listen(address);
    NativeTcpListener tcp =
        new NativeTcpListener(
            loops, own, socket, LinuxTcpSocket.boundAddress(socket, address), proxies);
    tcp.listen(own.eventLoop());
    return tcp;
  }

  @Override
  public void handle(IoRegistration ignored, IoEvent event) {
    for (int i = 0; i < ACCEPTS_PER_WAKEUP_MAX; i++) {
      // accept4 creates a socket before it checks the queue, so polling first is cheaper. It saves
      // 4 % of the time of a connection with one query.
      if (!acceptOne() || !LinuxSyscalls.isReady(fd().intValue(), scratch.address())) {
        return;
      }
    }
  }

  private boolean acceptOne() {
    clientLength.set(ValueLayout.JAVA_INT, 0, LinuxAddress.BYTES_MAX);
    int fd = LinuxSyscalls.accept(errno, fd().intValue(), client.address(), clientLength.address());
    if (fd < 0) {
      if (LinuxSyscalls.isResourceExhausted(LinuxSyscalls.errno(errno))) {
        pause();
      }
      return false;
    }
    NativeTcpContext streams = loops.get(next);
    next = (next + 1) % loops.size();
    NativeTcpStream stream =
        new NativeTcpStream(
            streams,
            new FileDescriptor(fd),
            LinuxAddress.client(client.address()),
            LinuxAddress.port(client.address()),
            localAddress(fd),
            proxies);
    if (streams == own) {
      stream.open();
    } else {
      streams.eventLoop().execute(stream::open);
    }
    return true;
  }

  /// Returns the address to which a client connected, or the wildcard if that address is unknown.
  private ClientPrefix localAddress(int connection) {
    // accept() has left the size of this family's addresses in clientLength.
    return address().getAddress().isAnyLocalAddress()
            && LinuxSyscalls.getsockname(errno, connection, local.address(), clientLength.address())
                == 0
        ? LinuxAddress.client(local.address())
        : bound;
  }

  /// Stops accepting connections for a moment, so that the event loop does not spin on failing
  /// accept calls. New connections wait in the kernel's backlog.
  private void pause() {
    LOG.warn(
        ProblemMarkers.RECURRING,
        "cannot accept a TCP connection: {}; retrying in 1 s",
        LinuxSyscalls.message(LinuxSyscalls.errno(errno)));
    setInterestOps(EpollIoOps.EPOLLERR);
    var _ =
        own.eventLoop()
            .schedule(
                () -> setInterestOps(EpollIoOps.EPOLLIN),
                ACCEPT_BACKOFF_MILLIS,
                TimeUnit.MILLISECONDS);
  }

  @Override
  public Future<?> stop() {
    return own.eventLoop().submit(this::close);
  }
}
