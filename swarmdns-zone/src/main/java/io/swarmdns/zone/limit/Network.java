package io.swarmdns.zone.limit;

import io.swarmdns.zone.text.AddressBits;
import io.swarmdns.zone.text.Prefix;
import java.net.Inet4Address;

/// An IP network, stored as the high and low 64 bits of an IPv6 address. IPv4 networks use
/// IPv4-mapped addresses.
///
/// @param length the prefix length within the IPv6 address, 0 to 128 bits
public record Network(long high, long low, int length) {
  public static Network of(Prefix prefix) {
    var bits = AddressBits.of(prefix.address());
    int mappedBits = prefix.address() instanceof Inet4Address ? 96 : 0;
    return new Network(bits.high(), bits.low(), mappedBits + prefix.length());
  }

  /// Returns whether the address is in this network.
  public boolean contains(long addressHigh, long addressLow) {
    return same(high ^ addressHigh, Math.min(length, 64))
        && same(low ^ addressLow, Math.max(length - 64, 0));
  }

  private static boolean same(long difference, int bits) {
    return bits == 0 || difference >>> (64 - bits) == 0;
  }
}
