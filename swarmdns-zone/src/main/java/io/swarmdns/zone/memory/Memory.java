package io.swarmdns.zone.memory;

import java.lang.foreign.MemorySegment;
import java.nio.ByteOrder;
import java.util.Objects;
import sun.misc.Unsafe;

/// Reads and writes off-heap memory by address. All unchecked memory access goes through this
/// class.
///
/// A wrong address crashes the JVM. The caller must therefore own the memory, and must check every
/// untrusted length against the available bytes first. The 16-bit and 32-bit accessors use network
/// byte order, as DNS messages do (RFC 1035 §2.3.2). `getLong` and `putLong` use native byte order,
/// for values that are not sent to other machines. The machine must be little-endian, as x86-64 and
/// arm64 are.
///
/// This class uses `sun.misc.Unsafe` instead of a [MemorySegment] that spans all memory. The JIT
/// compiler turns both into the same instructions. Before compilation, however, each segment access
/// costs about ten method calls, and compiling those calls costs as much again. In a newly started
/// JVM, loading a zone of 2.1 million records takes 1.5 s (2.3 s of CPU time) with `Unsafe`, and
/// 2.1 s (3.4 s of CPU time) with a segment. When Java removes `Unsafe`, only this class has to
/// change.
///
/// All accesses are plain and unordered, so callers are responsible for synchronization.
@SuppressWarnings("removal")
public final class Memory {
  /// The number of extra bytes that must be readable after every buffer passed to the query engine,
  /// and writable after every response buffer. Data is copied eight bytes at a time, so a copy may
  /// run past the end.
  public static final int SLACK_BYTES = 64;

  private static final Unsafe UNSAFE = unsafe();
  private static final long ARRAY = Unsafe.ARRAY_BYTE_BASE_OFFSET;
  private static final MemorySegment ALL = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

  private static Unsafe unsafe() {
    if (ByteOrder.nativeOrder() != ByteOrder.LITTLE_ENDIAN) {
      throw new UnsupportedOperationException(
          "SwarmDNS requires a little-endian processor, such as x86-64 or arm64");
    }
    try {
      var field = Unsafe.class.getDeclaredField("theUnsafe");
      field.setAccessible(true);
      return (Unsafe) field.get(null);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private Memory() {}

  /// Reads an unsigned byte.
  public static int getByte(long address) {
    return UNSAFE.getByte(address) & 0xff;
  }

  public static void putByte(long address, int value) {
    UNSAFE.putByte(address, (byte) value);
  }

  /// Reads an unsigned 16-bit number in network byte order.
  public static int getShort(long address) {
    return Short.reverseBytes(UNSAFE.getShort(address)) & 0xffff;
  }

  public static void putShort(long address, int value) {
    UNSAFE.putShort(address, Short.reverseBytes((short) value));
  }

  /// Reads a 32-bit number in network byte order.
  public static int getInt(long address) {
    return Integer.reverseBytes(UNSAFE.getInt(address));
  }

  public static void putInt(long address, int value) {
    UNSAFE.putInt(address, Integer.reverseBytes(value));
  }

  /// Reads a 64-bit number in network byte order. Used for offsets within a larger structure.
  public static long getOffset(long address) {
    return Long.reverseBytes(UNSAFE.getLong(address));
  }

  public static void putOffset(long address, long value) {
    UNSAFE.putLong(address, Long.reverseBytes(value));
  }

  /// Reads a 64-bit number in native byte order.
  public static long getLong(long address) {
    return UNSAFE.getLong(address);
  }

  public static void putLong(long address, long value) {
    UNSAFE.putLong(address, value);
  }

  /// Atomically replaces the value of [#getLong] at an aligned address, if it is the expected one.
  public static boolean compareAndSetLong(long address, long expected, long value) {
    return UNSAFE.compareAndSwapLong(null, address, expected, value);
  }

  /// Copies eight bytes at a time. Reads and writes up to seven bytes beyond `length`, so both the
  /// source and the destination need slack. The ranges must not overlap.
  public static void copyWords(long from, long to, int length) {
    for (int i = 0; i < length; i += 8) {
      UNSAFE.putLong(to + i, UNSAFE.getLong(from + i));
    }
  }

  /// Copies exactly `length` bytes. The ranges may overlap.
  public static void copy(long from, long to, long length) {
    UNSAFE.copyMemory(from, to, length);
  }

  /// Returns whether two memory ranges contain the same bytes.
  public static boolean isEqual(long one, long other, int length) {
    int i = 0;
    for (; i + 8 <= length; i += 8) {
      if (UNSAFE.getLong(one + i) != UNSAFE.getLong(other + i)) {
        return false;
      }
    }
    for (; i < length; i++) {
      if (UNSAFE.getByte(one + i) != UNSAFE.getByte(other + i)) {
        return false;
      }
    }
    return true;
  }

  public static void copyFromArray(byte[] from, int offset, long to, int length) {
    Objects.checkFromIndexSize(offset, length, from.length);
    UNSAFE.copyMemory(from, ARRAY + offset, null, to, length);
  }

  public static void copyToArray(long from, byte[] to, int offset, int length) {
    Objects.checkFromIndexSize(offset, length, to.length);
    UNSAFE.copyMemory(null, from, to, ARRAY + offset, length);
  }

  /// Sets `length` bytes to zero.
  public static void clear(long address, long length) {
    UNSAFE.setMemory(address, length, (byte) 0);
  }

  /// Returns a bounds-checked view of memory that the caller owns, for use outside the query path.
  public static MemorySegment view(long address, long length) {
    return ALL.asSlice(address, length);
  }
}
