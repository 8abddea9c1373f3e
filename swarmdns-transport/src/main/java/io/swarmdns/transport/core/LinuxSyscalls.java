package io.swarmdns.transport.core;

import io.swarmdns.system.SystemCall;
import io.swarmdns.zone.memory.Memory;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Linux system calls that Java does not offer, called through the foreign function API.
///
/// Pointers are passed as `long`, so that an address inside a block needs no new segment object.
/// Every call that can fail takes a block from [#newErrno] to capture `errno`, because the JVM may
/// make its own system calls before Java code runs again.
///
/// No call is linked as `critical`. The thread state transition is negligible next to even the
/// cheapest system call (200 ns), and a critical call would block the garbage collector while the
/// kernel runs.
public final class LinuxSyscalls {
  public static final int ENOENT = 2;
  public static final int EINTR = 4;
  public static final int EIO = 5;
  public static final int EAGAIN = 11;
  private static final int ENOMEM = 12;
  public static final int EBUSY = 16;
  public static final int ENODEV = 19;
  public static final int EINVAL = 22;
  private static final int ENFILE = 23;
  private static final int EMFILE = 24;
  public static final int EMSGSIZE = 90;
  public static final int EOPNOTSUPP = 95;
  public static final int EAFNOSUPPORT = 97;
  public static final int ENOBUFS = 105;

  static final int SOCK_NONBLOCK = 0x800;
  static final int SOCK_CLOEXEC = 0x80000;
  private static final int SOCK_RAW = 3;
  public static final int RAW_SOCKET = SOCK_RAW | SOCK_CLOEXEC;
  public static final int MSG_DONTWAIT = 0x40;
  private static final int ACCEPTED_FLAGS = SOCK_NONBLOCK | SOCK_CLOEXEC;
  private static final int MSG_NOSIGNAL = 0x4000;
  private static final int POLLIN = 1;
  private static final int SIOCGSTAMPNS = 0x8907;
  private static final int CLOCK_REALTIME = 0;
  private static final int SO_MEMINFO = 55;
  private static final int MEMINFO_DROPS_AT = 32;

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
  private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO =
      STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));

  private static final boolean AVAILABLE = available();

  private LinuxSyscalls() {}

  /// Returns whether this machine has the system calls with the expected structure layouts, which
  /// requires 64-bit little-endian Linux.
  static boolean isAvailable() {
    return AVAILABLE;
  }

  private static boolean available() {
    String os = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    String arch = System.getProperty("os.arch");
    return os.equals("linux")
        && (arch.equals("amd64") || arch.equals("aarch64"))
        && ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN
        && Linker.nativeLinker().defaultLookup().find("recvmmsg").isPresent();
  }

  /// Allocates a block that captures `errno`. Each thread needs its own block. The garbage
  /// collector frees it.
  public static MemorySegment newErrno() {
    return Arena.ofAuto().allocate(STATE);
  }

  public static int errno(MemorySegment state) {
    return (int) ERRNO.get(state, 0L);
  }

  /// Returns whether the error means that no file descriptors or memory are left for another
  /// socket.
  public static boolean isResourceExhausted(int errno) {
    return switch (errno) {
      case EMFILE, ENFILE, ENOMEM, ENOBUFS -> true;
      default -> false;
    };
  }

  /// Receives up to `count` datagrams into the mmsghdr structures at `headers`, without blocking.
  ///
  /// @return the number of datagrams, or -1 with `errno` set
  public static int recvmmsg(MemorySegment errno, int fd, long headers, int count) {
    int received = (int) Handles.PLAIN_RECVMMSG.call(fd, headers, count);
    return received >= 0 ? received : call(Handles.RECVMMSG, errno, fd, headers, count, 0, 0);
  }

  /// Sends `count` datagrams on a nonblocking socket.
  ///
  /// @return the number of datagrams sent before the first failure, or -1 with `errno` set if the
  ///   first datagram failed
  public static int sendmmsg(MemorySegment errno, int fd, long headers, int count) {
    int sent = (int) Handles.PLAIN_SENDMMSG.call(fd, headers, count);
    return sent >= 0 ? sent : call(Handles.SENDMMSG, errno, fd, headers, count, 0, 0);
  }

  /// Returns the nanoseconds since the most recently read datagram arrived in the kernel. The first
  /// call enables timestamps on the socket.
  ///
  /// @param scratch the address of 16 bytes of scratch memory
  /// @return a negative value if the arrival time is unknown
  static long sinceArrivalNanos(int fd, long scratch) {
    if ((int) Handles.PLAIN_IOCTL.call(fd, SIOCGSTAMPNS, scratch) < 0) {
      return -1;
    }
    long arrival = nanos(scratch);
    var _ = Handles.PLAIN_CLOCK_GETTIME.call(CLOCK_REALTIME, scratch, 0);
    return nanos(scratch) - arrival;
  }

  private static long nanos(long timespec) {
    return Memory.getLong(timespec) * 1_000_000_000 + Memory.getLong(timespec + Long.BYTES);
  }

  /// Returns the number of datagrams that the kernel has dropped for a socket, as a wrapping 32-bit
  /// counter; 0 if the kernel does not report it.
  ///
  /// @param scratch the address of 48 bytes of scratch memory
  static int drops(int fd, long scratch) {
    long info = scratch + Long.BYTES;
    Memory.putLong(scratch, MEMINFO_DROPS_AT + Integer.BYTES);
    long result =
        Handles.PLAIN_GETSOCKOPT.call(fd, LinuxSocket.SOL_SOCKET, SO_MEMINFO, info, scratch, 0);
    return (int) result < 0 ? 0 : (int) Memory.getLong(info + MEMINFO_DROPS_AT);
  }

  /// Returns whether a socket has data, a connection or an error waiting. Does not block.
  ///
  /// @param scratch the address of 8 bytes of scratch memory
  public static boolean isReady(int fd, long scratch) {
    Memory.putLong(scratch, fd | (long) POLLIN << Integer.SIZE); // struct pollfd
    return (int) Handles.PLAIN_POLL.call(scratch, 1, 0) > 0;
  }

  /// Accepts a connection as a nonblocking socket, and writes the client's address to `address`.
  /// `addressLength` points to the size of that buffer.
  ///
  /// @return the connection's file descriptor, or -1 with `errno` set
  public static int accept(MemorySegment errno, int fd, long address, long addressLength) {
    return call(Handles.ACCEPT4, errno, fd, address, addressLength, ACCEPTED_FLAGS, 0);
  }

  /// @return the number of bytes received, 0 at the end of the stream, or -1 with `errno` set
  public static int recv(MemorySegment errno, int fd, long to, int size) {
    return call(Handles.RECV, errno, fd, to, size, 0, 0);
  }

  /// @return the number of bytes sent, or -1 with `errno` set
  public static int send(MemorySegment errno, int fd, long from, int size) {
    return call(Handles.SEND, errno, fd, from, size, MSG_NOSIGNAL, 0);
  }

  static int socket(MemorySegment errno, int domain, int type) throws IOException {
    return check("socket", call(Handles.SOCKET, errno, domain, type, 0, 0, 0), errno);
  }

  static void bind(MemorySegment errno, int fd, MemorySegment address) throws IOException {
    int result = call(Handles.BIND, errno, fd, address.address(), address.byteSize(), 0, 0);
    check("bind", result, errno);
  }

  static void listen(MemorySegment errno, int fd, int backlog) throws IOException {
    check("listen", call(Handles.LISTEN, errno, fd, backlog, 0, 0, 0), errno);
  }

  /// Writes the socket's local address to `address`.
  static void getsockname(MemorySegment errno, int fd, MemorySegment address) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long length = arena.allocateFrom(INT, Math.toIntExact(address.byteSize())).address();
      check("getsockname", getsockname(errno, fd, address.address(), length), errno);
    }
  }

  /// Like the other overload, but with the arguments of [#accept].
  ///
  /// @return 0, or -1 with `errno` set
  public static int getsockname(MemorySegment errno, int fd, long address, long addressLength) {
    return call(Handles.GETSOCKNAME, errno, fd, address, addressLength, 0, 0);
  }

  /// Sets a socket option whose value is a C `int` or a structure of several `int` fields.
  static void setsockopt(MemorySegment errno, int fd, int level, int option, int... value)
      throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long at = arena.allocateFrom(INT, value).address();
      int size = value.length * Integer.BYTES;
      int result = call(Handles.SETSOCKOPT, errno, fd, level, option, at, size);
      check("setsockopt(" + level + ", " + option + ")", result, errno);
    }
  }

  /// Reads a socket option whose value is a C `int`.
  static int getsockopt(MemorySegment errno, int fd, int level, int option) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment value = arena.allocate(INT);
      long length = arena.allocateFrom(INT, Integer.BYTES).address();
      int result = call(Handles.GETSOCKOPT, errno, fd, level, option, value.address(), length);
      check("getsockopt(" + level + ", " + option + ")", result, errno);
      return value.get(INT, 0);
    }
  }

  /// Calls a C library function with up to five arguments; omitted arguments are 0. Allocates, and
  /// is therefore not for the query path.
  ///
  /// @return the result, or the negated error number
  public static int attempt(String function, long... arguments) {
    var handle = Handles.BY_NAME.computeIfAbsent(function, Handles::link);
    long[] all = Arrays.copyOf(arguments, Handles.SHAPE.argumentLayouts().size());
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = arena.allocate(STATE);
      int result = call(handle, state, all[0], all[1], all[2], all[3], all[4]);
      return result < 0 ? -errno(state) : result;
    }
  }

  /// Like [#attempt], but a failure throws an exception whose message begins with `action`.
  public static int require(String action, String function, long... arguments) throws IOException {
    int result = attempt(function, arguments);
    if (result < 0) {
      throw new IOException(action + ": " + message(-result));
    }
    return result;
  }

  private static int check(String call, int result, MemorySegment errno) throws IOException {
    if (result < 0) {
      throw new IOException(call + ": " + message(errno(errno)));
    }
    return result;
  }

  /// Returns the C library's message for an error number (`strerror`).
  public static String message(int errno) {
    long text = SystemCall.of("strerror").call(errno, 0, 0);
    return MemorySegment.ofAddress(text).reinterpret(Long.MAX_VALUE).getString(0);
  }

  /// Invokes a system call. Every result fits in an `int`, because it is a file descriptor, a count
  /// or a buffer size.
  private static int call(
      MethodHandle handle, MemorySegment errno, long a, long b, long c, long d, long e) {
    try {
      return (int) (long) handle.invokeExact(errno, a, b, c, d, e);
    } catch (Throwable t) {
      throw new AssertionError(
          "a native call threw an exception", t); // native functions cannot throw
    }
  }

  /// The native method handles. They are linked on first use, so that systems and configurations
  /// that do not use them pay nothing. They are static finals so that the JIT compiler can inline
  /// the calls.
  private static final class Handles {
    /// All calls share one function descriptor. [SystemCall] explains why.
    private static final FunctionDescriptor SHAPE =
        FunctionDescriptor.of(LONG, LONG, LONG, LONG, LONG, LONG);

    /// The `PLAIN_` calls are used while answering queries. They do not capture `errno`, because
    /// capturing makes the JVM allocate an object for each call. A failed receive or send is
    /// repeated with the handle that captures `errno`.
    static final SystemCall PLAIN_RECVMMSG = SystemCall.of("recvmmsg");

    static final SystemCall PLAIN_SENDMMSG = SystemCall.of("sendmmsg");
    static final SystemCall PLAIN_POLL = SystemCall.of("poll");
    static final SystemCall PLAIN_IOCTL = SystemCall.of("ioctl");
    static final SystemCall PLAIN_CLOCK_GETTIME = SystemCall.of("clock_gettime");
    static final SystemCall PLAIN_GETSOCKOPT = SystemCall.of("getsockopt");

    static final MethodHandle RECVMMSG = link("recvmmsg");
    static final MethodHandle SENDMMSG = link("sendmmsg");
    static final MethodHandle ACCEPT4 = link("accept4");
    static final MethodHandle RECV = link("recv");
    static final MethodHandle SEND = link("send");
    static final MethodHandle SOCKET = link("socket");
    static final MethodHandle BIND = link("bind");
    static final MethodHandle LISTEN = link("listen");
    static final MethodHandle GETSOCKNAME = link("getsockname");
    static final MethodHandle SETSOCKOPT = link("setsockopt");
    static final MethodHandle GETSOCKOPT = link("getsockopt");
    static final Map<String, MethodHandle> BY_NAME = new ConcurrentHashMap<>();

    private static MethodHandle link(String name) {
      return Linker.nativeLinker()
          .downcallHandle(
              Linker.nativeLinker().defaultLookup().findOrThrow(name),
              SHAPE,
              Linker.Option.captureCallState("errno"));
    }
  }
}
