package io.swarmdns.transport.core;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;

/// A client's IPv6 address, or a prefix of it, as two 64-bit halves. IPv4 addresses are IPv4-mapped
/// (RFC 4291 §2.5.5.2).
public record ClientPrefix(long high, long low) {
  private static final long MAPPED = 0xffffL << 32;
  private static final int MAPPED_BITS = 96;

  /// Returns the low 64 bits of an IPv4-mapped address. The high 64 bits are 0.
  public static long mapped(int v4) {
    return MAPPED | Integer.toUnsignedLong(v4);
  }

  /// Returns whether an address is IPv4-mapped.
  public static boolean isMapped(long high, long low) {
    return high == 0 && low >>> 32 == 0xffffL;
  }

  /// Returns the full address, without truncation.
  public static ClientPrefix of(InetAddress address) {
    ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
    if (address instanceof Inet4Address) {
      return new ClientPrefix(0, mapped(bytes.getInt()));
    }
    return new ClientPrefix(bytes.getLong(), bytes.getLong());
  }

  /// Returns the network prefix to which the per-client connection limit applies.
  ClientPrefix truncate(StreamOptions options) {
    boolean v4 = isMapped(high, low);
    int bits = v4 ? MAPPED_BITS + options.clientPrefixBitsV4() : options.clientPrefixBitsV6();
    return new ClientPrefix(high & mask(bits), low & mask(bits - Long.SIZE));
  }

  private static long mask(int bits) {
    if (bits <= 0) {
      return 0;
    }
    return bits >= Long.SIZE ? -1L : -1L << (Long.SIZE - bits);
  }
}
