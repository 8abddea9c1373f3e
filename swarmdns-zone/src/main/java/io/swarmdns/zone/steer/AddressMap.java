package io.swarmdns.zone.steer;

import java.util.function.IntBinaryOperator;

/// A [RangeMap] for each address family.
record AddressMap(RangeMap ipv4, RangeMap ipv6) {
  /// Like [RangeMap#lookup], but an IPv4 address is IPv4-mapped, as everywhere on the query path.
  int lookup(long high, long low) {
    return isIpv4(high, low) ? ipv4.lookup(low << Integer.SIZE, 0) : ipv6.lookup(high, low);
  }

  /// See [RangeMap#touch].
  long touch(long high, long low) {
    return isIpv4(high, low) ? ipv4.touch(low << Integer.SIZE) : ipv6.touch(high);
  }

  private static boolean isIpv4(long high, long low) {
    return high == 0 && low >>> Integer.SIZE == 0xffff;
  }

  /// See [RangeMap#combine].
  AddressMap combine(AddressMap other, IntBinaryOperator combiner) {
    return new AddressMap(ipv4.combine(other.ipv4, combiner), ipv6.combine(other.ipv6, combiner));
  }

  /// Returns whether all addresses of both families have the same value.
  boolean isConstant() {
    int first = ipv4.lookup(0, 0);
    return RangeMap.scope(first) == 0 && first == ipv6.lookup(0, 0);
  }

  long sizeBytes() {
    return ipv4.sizeBytes() + ipv6.sizeBytes();
  }
}
