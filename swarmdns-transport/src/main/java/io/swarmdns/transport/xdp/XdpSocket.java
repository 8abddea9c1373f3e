package io.swarmdns.transport.xdp;

import io.netty.channel.unix.FileDescriptor;
import io.swarmdns.system.SystemCall;
import io.swarmdns.transport.core.LinuxSyscalls;
import io.swarmdns.transport.core.UdpOptions;
import io.swarmdns.zone.memory.Memory;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// An AF_XDP socket on one queue of an interface, with its packet memory (UMEM) and rings.
///
/// Query frames circulate through the fill and receive rings. Response frames circulate through the
/// transmit and completion rings, and wait on a stack in between, so that the most recently cached
/// frames are reused first. Each ring except the receive ring can hold all frames of its kind.
/// Confined to one thread.
final class XdpSocket implements AutoCloseable {
  private static final int AF_XDP = 44;
  private static final int SOL_XDP = 283;
  private static final int MMAP_OFFSETS = 1;
  private static final int UMEM_REG = 4;
  private static final int STATISTICS = 7;
  private static final int OPTIONS = 8;
  private static final int OPTIONS_ZEROCOPY = 1;
  private static final short FORCE_COPY = 2;
  private static final short USE_NEED_WAKEUP = 8;
  private static final int STATISTICS_BYTES = 48;
  private static final int RX_RING_FULL_AT = 24;
  private static final int OFFSETS_BYTES = 128;
  private static final int PROT_READ_WRITE = 3;
  private static final int MAP_SHARED = 1;
  private static final int MAP_PRIVATE_ANONYMOUS = 0x22;
  private static final int MADV_HUGEPAGE = 14;

  private static final int CHUNK_BYTES = 2048;
  private static final int RECEIVE_FRAMES_MIN = 2048;
  private static final int RESPONSE_FRAMES = 1024;

  /// The query frames beyond the capacity of the receive ring. A zero-copy driver fills the card's
  /// ring from the fill ring, and receives no traffic of any kind while it lacks frames.
  private static final int DRIVER_FRAMES = 4096;

  /// Holds the largest response of the engine, although only the first chunk can be transmitted.
  private static final long RESPONSE_STRIDE = 3L * CHUNK_BYTES;

  /// The kernel releases the queue of a closed socket asynchronously, so a restart may have to
  /// wait.
  private static final int BIND_ATTEMPTS_MAX = 100;

  private static final Duration BIND_PAUSE = Duration.ofMillis(30);

  private static final SystemCall MMAP = SystemCall.of("mmap");
  private static final SystemCall SEND = SystemCall.of("send");
  private static final SystemCall RECV = SystemCall.of("recv");
  private static final SystemCall GETSOCKOPT = SystemCall.of("getsockopt");

  private enum RingKind {
    RECEIVE(2, 0, 0, 16),
    TRANSMIT(3, 32, 0x8000_0000L, 16),
    FILL(5, 64, 0x1_0000_0000L, 8),
    COMPLETION(6, 96, 0x1_8000_0000L, 8);

    private final int sizeOption;
    private final int offsetsAt;
    private final long mmapOffset;
    private final int entryBytes;

    RingKind(int sizeOption, int offsetsAt, long mmapOffset, int entryBytes) {
      this.sizeOption = sizeOption;
      this.offsetsAt = offsetsAt;
      this.mmapOffset = mmapOffset;
      this.entryBytes = entryBytes;
    }
  }

  private record Mapping(long address, long bytes) {}

  private final List<Mapping> mappings = new ArrayList<>();
  private final MemorySegment scratch =
      Arena.ofAuto().allocate(Long.BYTES + OFFSETS_BYTES, Long.BYTES);
  private final FileDescriptor fd;
  private final long umem;
  private final XdpRing receive;
  private final XdpRing transmit;
  private final XdpRing fill;
  private final XdpRing completion;
  private final long[] freeFrames = new long[RESPONSE_FRAMES];
  private int freeCount;

  /// Binds in zero-copy mode if the options and the driver allow it, and otherwise in copy mode.
  XdpSocket(int interfaceIndex, int queue, UdpOptions options) throws IOException {
    int receiveFrames =
        Math.max(
            RECEIVE_FRAMES_MIN, Integer.highestOneBit(options.receiveBufferBytes() / CHUNK_BYTES));
    int queryFrames = receiveFrames + DRIVER_FRAMES;
    long queryBytes = (long) queryFrames * CHUNK_BYTES;
    fd =
        new FileDescriptor(
            LinuxSyscalls.require(
                "opening an AF_XDP socket", "socket", AF_XDP, LinuxSyscalls.RAW_SOCKET));
    try {
      umem = registerMemory(queryBytes + RESPONSE_FRAMES * RESPONSE_STRIDE);
      receive = ring(RingKind.RECEIVE, receiveFrames);
      fill = ring(RingKind.FILL, 2 * Integer.highestOneBit(queryFrames));
      transmit = ring(RingKind.TRANSMIT, RESPONSE_FRAMES);
      completion = ring(RingKind.COMPLETION, RESPONSE_FRAMES);
      for (long offset = 0; offset < queryBytes; offset += CHUNK_BYTES) {
        Memory.putLong(fill.next(), offset);
      }
      fill.submit();
      for (int i = 0; i < RESPONSE_FRAMES; i++) {
        // Staggering the frames by up to seven cache lines spreads them over more cache sets.
        freeFrame(umem + queryBytes + i * RESPONSE_STRIDE + (i / 2 % 8) * 64L);
      }
      bind(interfaceIndex, queue, USE_NEED_WAKEUP | (options.xdpZeroCopy() ? 0 : FORCE_COPY));
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private long registerMemory(long bytes) throws IOException {
    long address = map(bytes, MAP_PRIVATE_ANONYMOUS, -1, 0);
    LinuxSyscalls.attempt("madvise", address, bytes, MADV_HUGEPAGE);
    try (var region = new Struct(24)) {
      region.fields.putLong(address).putLong(bytes).putInt(CHUNK_BYTES);
      setOption("locking " + (bytes >> 20) + " MiB of packet memory", UMEM_REG, region);
    }
    return address;
  }

  private XdpRing ring(RingKind kind, int size) throws IOException {
    try (var value = new Struct(Integer.BYTES)) {
      value.fields.putInt(size);
      setOption("creating an AF_XDP ring", kind.sizeOption, value);
    }
    long at = option(MMAP_OFFSETS, OFFSETS_BYTES) + kind.offsetsAt;
    var offsets =
        new XdpRing.Offsets(
            Memory.getLong(at),
            Memory.getLong(at + 8),
            Memory.getLong(at + 16),
            Memory.getLong(at + 24));
    if (offsets.entries() == 0) {
      throw new IOException("the kernel did not report the layout of the AF_XDP rings");
    }
    long bytes = offsets.entries() + (long) size * kind.entryBytes;
    long address = map(bytes, MAP_SHARED, fd.intValue(), kind.mmapOffset);
    return new XdpRing(address, offsets, size, kind.entryBytes);
  }

  private long map(long bytes, int flags, int file, long offset) throws IOException {
    long address = MMAP.call(0, bytes, PROT_READ_WRITE, flags, file, offset);
    if (address == -1) {
      throw new IOException("cannot map " + bytes + " bytes for an AF_XDP socket");
    }
    mappings.add(new Mapping(address, bytes));
    return address;
  }

  private void bind(int interfaceIndex, int queue, int flags) throws IOException {
    try (var name = new Struct(16)) {
      name.fields.putShort((short) AF_XDP).putShort((short) flags);
      name.fields.putInt(interfaceIndex).putInt(queue);
      for (int attempt = 1; ; attempt++) {
        int result = LinuxSyscalls.attempt("bind", fd.intValue(), name.address, name.size);
        if (result == 0) {
          return;
        }
        if (result != -LinuxSyscalls.EBUSY || attempt == BIND_ATTEMPTS_MAX) {
          throw new IOException(
              "binding to queue " + queue + ": " + LinuxSyscalls.message(-result));
        }
        LockSupport.parkNanos(BIND_PAUSE.toNanos());
      }
    }
  }

  private void setOption(String action, int option, Struct value) throws IOException {
    LinuxSyscalls.require(
        action, "setsockopt", fd.intValue(), SOL_XDP, option, value.address, value.size);
  }

  /// Returns the address of an option's value, which is all zeros if the call fails.
  private long option(int option, int bytes) {
    long value = scratch.address() + Long.BYTES;
    Memory.putLong(scratch.address(), bytes);
    Memory.clear(value, bytes);
    var _ = GETSOCKOPT.call(fd.intValue(), SOL_XDP, option, value, scratch.address(), 0);
    return value;
  }

  FileDescriptor fd() {
    return fd;
  }

  boolean isZeroCopy() {
    return (Memory.getByte(option(OPTIONS, Integer.BYTES)) & OPTIONS_ZEROCOPY) != 0;
  }

  /// Returns the total number of queries that the kernel has dropped for lack of buffer space.
  long drops() {
    long statistics = option(STATISTICS, STATISTICS_BYTES);
    return Memory.getLong(statistics) + Memory.getLong(statistics + RX_RING_FULL_AT);
  }

  /// Stores the addresses and lengths of received frames, and returns their number. The frames are
  /// valid until [#flush].
  int receive(long[] frames, int[] lengths) {
    int count = Math.min(receive.available(), frames.length);
    for (int i = 0; i < count; i++) {
      long descriptor = receive.next();
      long offset = Memory.getLong(descriptor);
      frames[i] = umem + offset;
      lengths[i] = (int) Memory.getLong(descriptor + Long.BYTES);
      Memory.putLong(fill.next(), offset & -CHUNK_BYTES);
    }
    return count;
  }

  /// Reclaims the transmitted response frames, and returns the number of free ones.
  int reclaimFrames() {
    for (int i = completion.available(); i > 0; i--) {
      freeFrame(umem + Memory.getLong(completion.next()));
    }
    completion.release();
    return freeCount;
  }

  /// Returns a free response frame, which must be passed to [#transmit] or [#freeFrame].
  long allocateFrame() {
    return freeFrames[--freeCount];
  }

  void freeFrame(long frame) {
    freeFrames[freeCount++] = frame;
  }

  /// Queues a response frame for the next [#flush].
  void transmit(long frame, int length) {
    long descriptor = transmit.next();
    Memory.putLong(descriptor, frame - umem);
    Memory.putLong(descriptor + Long.BYTES, length);
  }

  /// Returns the received frames to the kernel and sends the queued responses. If the interface is
  /// congested or down, responses stay queued until a later call.
  void flush() {
    receive.release();
    fill.submit();
    transmit.submit();
    VarHandle.fullFence(); // the driver must see the entries before its wakeup flags are read
    if (fill.needsWakeup()) {
      var _ = RECV.call(fd.intValue(), 0, 0, LinuxSyscalls.MSG_DONTWAIT, 0, 0);
    }
    // In copy mode, one call sends at most 32 frames and stops at a frame that the driver drops.
    int before = Integer.MAX_VALUE;
    int pending = transmit.pending();
    while (pending > 0 && pending < before && transmit.needsWakeup()) {
      var _ = SEND.call(fd.intValue(), 0, 0, LinuxSyscalls.MSG_DONTWAIT, 0, 0);
      before = pending;
      pending = transmit.pending();
    }
  }

  @Override
  public void close() throws IOException {
    mappings.forEach(mapping -> LinuxSyscalls.attempt("munmap", mapping.address, mapping.bytes));
    mappings.clear();
    fd.close();
  }
}
