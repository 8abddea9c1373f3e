package io.swarmdns.transport.core;

import io.swarmdns.zone.memory.Memory;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/// Encodes and decodes the Linux socket address structures `sockaddr_in` and `sockaddr_in6` on a
/// little-endian machine. The fields and their sizes in bytes are:
///
/// ```
/// sockaddr_in   family:2 port:2 address:4
/// sockaddr_in6  family:2 port:2 flowinfo:4 address:16 scope:4
/// ```
public final class LinuxAddress {
  public static final int AF_INET = 2;
  public static final int AF_INET6 = 10;

  public static final int PORT_AT = 2;
  public static final int V4_ADDRESS_AT = 4;
  public static final int V6_ADDRESS_AT = 8;
  public static final int BYTES_MAX = 28;

  private static final int V4_BYTES = 16;
  private static final int V6_SCOPE_AT = 24;

  private LinuxAddress() {}

  static int family(InetSocketAddress address) {
    return address.getAddress() instanceof Inet4Address ? AF_INET : AF_INET6;
  }

  /// Encodes the address in native memory that the garbage collector frees.
  public static MemorySegment encode(InetSocketAddress address) {
    InetAddress ip = address.getAddress();
    boolean v4 = ip instanceof Inet4Address;
    MemorySegment at = Arena.ofAuto().allocate(v4 ? V4_BYTES : BYTES_MAX, Long.BYTES);
    at.set(ValueLayout.JAVA_SHORT, 0, (short) family(address));
    at.set(ValueLayout.JAVA_BYTE, PORT_AT, (byte) (address.getPort() >> 8));
    at.set(ValueLayout.JAVA_BYTE, PORT_AT + 1, (byte) address.getPort());
    byte[] bytes = ip.getAddress();
    int addressAt = v4 ? V4_ADDRESS_AT : V6_ADDRESS_AT;
    MemorySegment.copy(bytes, 0, at, ValueLayout.JAVA_BYTE, addressAt, bytes.length);
    if (ip instanceof Inet6Address v6) {
      at.set(ValueLayout.JAVA_INT, V6_SCOPE_AT, v6.getScopeId());
    }
    return at;
  }

  /// Writes an address in the format of [ClientPrefix] to a buffer of [#BYTES_MAX] bytes, and
  /// returns the length of the structure.
  public static int write(long to, long high, long low, int port) {
    Memory.clear(to, BYTES_MAX);
    Memory.putShort(to + PORT_AT, port);
    if (ClientPrefix.isMapped(high, low)) {
      Memory.putByte(to, AF_INET);
      Memory.putInt(to + V4_ADDRESS_AT, (int) low);
      return V4_BYTES;
    }
    Memory.putByte(to, AF_INET6);
    Memory.putOffset(to + V6_ADDRESS_AT, high);
    Memory.putOffset(to + V6_ADDRESS_AT + Long.BYTES, low);
    return BYTES_MAX;
  }

  /// Returns the port of the socket address structure at `address`.
  public static int port(long address) {
    return Memory.getShort(address + PORT_AT);
  }

  /// Returns the IP address of the socket address structure at `address`.
  public static ClientPrefix client(long address) {
    // The family is a little-endian number below 256, so its first byte is enough.
    if (Memory.getByte(address) == AF_INET) {
      return new ClientPrefix(0, ClientPrefix.mapped(Memory.getInt(address + V4_ADDRESS_AT)));
    }
    long high = address + V6_ADDRESS_AT;
    return new ClientPrefix(Memory.getOffset(high), Memory.getOffset(high + Long.BYTES));
  }
}
