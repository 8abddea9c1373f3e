package io.swarmdns.zone.message;

import io.swarmdns.zone.memory.Memory;

/// The EDNS Client Subnet option of a query (RFC 7871 §6), parsed in place.
///
/// The option can be forged, so it only selects among public answers. Access control, rate limiting
/// and cookies use the source address. Reusable, allocation-free and not thread-safe.
public final class ClientSubnet {
  /// The length of FAMILY, SOURCE PREFIX-LENGTH and SCOPE PREFIX-LENGTH, which precede ADDRESS.
  private static final int FIXED_BYTES = 4;

  private static final int FAMILY_NONE = 0;
  private static final int FAMILY_IPV4 = 1;
  private static final int FAMILY_IPV6 = 2;

  /// The low 64 bits of ::ffff:0.0.0.0, and the prefix length of IPv4-mapped addresses.
  private static final long IPV4_MAPPED = 0xffffL << 32;

  private static final int IPV4_MAPPED_BITS = 96;

  private long option;
  private int length;
  private int family;
  private int sourceBits;
  private long high;
  private long low;

  ClientSubnet() {}

  void clear() {
    length = 0;
    sourceBits = 0;
  }

  /// Parses the data of the option. Returns false if the option is malformed, which requires
  /// FORMERR (RFC 7871 §6 and §7.2.1).
  boolean parse(long address, int lengthBytes) {
    if (lengthBytes < FIXED_BYTES) {
      return false;
    }
    family = Memory.getShort(address);
    int source = Memory.getByte(address + 2);
    int scope = Memory.getByte(address + 3);
    if (source > addressBits(family)
        || scope != 0
        || lengthBytes != FIXED_BYTES + (source + 7) / 8) {
      return false;
    }
    // The bits after the source prefix must be zero.
    if (source % 8 != 0 && (Memory.getByte(address + lengthBytes - 1) & 0xff >>> source % 8) != 0) {
      return false;
    }
    option = address;
    length = lengthBytes;
    sourceBits = source;
    long first = prefix(Memory.getOffset(address + FIXED_BYTES), source);
    if (family == FAMILY_IPV4) {
      high = 0;
      low = IPV4_MAPPED | first >>> 32;
    } else {
      high = first;
      low = prefix(Memory.getOffset(address + FIXED_BYTES + Long.BYTES), source - Long.SIZE);
    }
    return true;
  }

  /// Returns the longest valid source prefix of a family, or -1 if the family is unknown.
  private static int addressBits(int family) {
    return switch (family) {
      case FAMILY_NONE -> 0; // some clients opt out with family 0, which BIND also accepts
      case FAMILY_IPV4 -> 32;
      case FAMILY_IPV6 -> 128;
      default -> -1;
    };
  }

  /// Keeps the first `bits` bits of a word, and clears the rest.
  private static long prefix(long word, int bits) {
    return bits <= 0 ? 0 : word & -1L << Math.max(0, Long.SIZE - bits);
  }

  /// Returns whether the query has a well-formed option.
  public boolean isPresent() {
    return length > 0;
  }

  /// Returns whether the option is present and identifies a network. With a source prefix length of
  /// 0, the client has opted out (RFC 7871 §7.1.2).
  public boolean hasNetwork() {
    return sourceBits > 0;
  }

  /// Returns the high 64 bits of the network's address. An IPv4 address is IPv4-mapped.
  public long high() {
    return high;
  }

  /// Returns the low 64 bits of the network's address.
  public long low() {
    return low;
  }

  /// Returns the length of the option's data in bytes.
  int length() {
    return length;
  }

  /// Writes the data of the response's option, which repeats the family, the source prefix length
  /// and the address of the query (RFC 7871 §7.2.1).
  ///
  /// @param scopeBits the prefix length for which the answer is valid; at most 32 if [#high] and
  ///   [#low] are an IPv4-mapped address
  void echo(long to, int scopeBits) {
    Memory.copyWords(option, to, length);
    boolean sentAsMapped = family == FAMILY_IPV6 && high == 0 && low >>> 32 == IPV4_MAPPED >>> 32;
    if (scopeBits > 0 && hasNetwork()) {
      Memory.putByte(to + 3, sentAsMapped ? IPV4_MAPPED_BITS + scopeBits : scopeBits);
    }
  }
}
