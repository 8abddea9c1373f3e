package io.swarmdns.ctl.migrate;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.net.InetAddresses;
import io.swarmdns.zone.text.Prefix;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// An immutable set of IP addresses, stored as ranges of integers. IPv6 addresses are numbered from
/// 0, and IPv4 addresses from 2^128.
///
/// @param ranges each includes its lower end and excludes its upper end, so that neighbours merge
public record AddressSet(ImmutableRangeSet<BigInteger> ranges) {
  private static final BigInteger IPV4 = BigInteger.ONE.shiftLeft(128);
  private static final BigInteger END = IPV4.add(BigInteger.ONE.shiftLeft(32));

  public static final AddressSet NONE = new AddressSet(ImmutableRangeSet.of());
  public static final AddressSet ALL = of(BigInteger.ZERO, END);

  /// Collects the [#union] of a stream; empty if the stream is empty.
  public static final Collector<AddressSet, ?, Optional<AddressSet>> UNION =
      Collectors.collectingAndThen(
          Collectors.toList(),
          sets -> sets.isEmpty() ? Optional.empty() : Optional.of(union(sets)));

  /// Parses a network such as `192.0.2.0/24`, or a single address. Bits beyond the prefix length
  /// are ignored.
  ///
  /// @throws IllegalArgumentException if the text is neither a network nor an address
  public static AddressSet network(String text) {
    int slash = text.indexOf('/');
    var address = Prefix.address(slash < 0 ? text : text.substring(0, slash));
    int bits = address.getAddress().length * 8;
    int length = slash < 0 ? bits : Integer.parseInt(text.substring(slash + 1));
    if (length < 0 || length > bits) {
      throw new IllegalArgumentException("has a prefix length outside the range 0 to " + bits);
    }
    var first = number(Prefix.around(address, length).address());
    return of(first, first.add(BigInteger.ONE.shiftLeft(bits - length)));
  }

  /// Returns all addresses from `first` to `last`, inclusive.
  ///
  /// @throws IllegalArgumentException if an address is invalid, `first` is above `last`, or the
  ///   address families differ
  public static AddressSet between(String first, String last) {
    var begin = number(Prefix.address(first));
    var end = number(Prefix.address(last)).add(BigInteger.ONE);
    if (begin.compareTo(end) >= 0 || isIpv4(begin) != isIpv4(end.subtract(BigInteger.ONE))) {
      throw new IllegalArgumentException("is not a valid address range");
    }
    return of(begin, end);
  }

  private static AddressSet of(BigInteger begin, BigInteger end) {
    return new AddressSet(ImmutableRangeSet.of(Range.closedOpen(begin, end)));
  }

  private static BigInteger number(InetAddress address) {
    var number = InetAddresses.toBigInteger(address);
    return address.getAddress().length == 4 ? number.add(IPV4) : number;
  }

  private static boolean isIpv4(BigInteger number) {
    return number.compareTo(IPV4) >= 0;
  }

  public AddressSet or(AddressSet other) {
    return new AddressSet(ranges.union(other.ranges));
  }

  /// Unlike repeated calls of [#or], copies the ranges only once.
  public static AddressSet union(List<AddressSet> sets) {
    var all = sets.stream().flatMap(set -> set.ranges.asRanges().stream()).toList();
    return new AddressSet(ImmutableRangeSet.unionOf(all));
  }

  public AddressSet and(AddressSet other) {
    return new AddressSet(ranges.intersection(other.ranges));
  }

  public AddressSet minus(AddressSet other) {
    return new AddressSet(ranges.difference(other.ranges));
  }

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  public boolean isWithin(AddressSet other) {
    return other.ranges.enclosesAll(ranges);
  }

  /// Returns the shortest list of CIDR networks, such as `192.0.2.0/24`, that covers exactly this
  /// set.
  public List<String> networks() {
    var networks = new ArrayList<String>();
    for (var range : ranges.asRanges()) {
      for (var at = range.lowerEndpoint(); range.contains(at); ) {
        int bits = isIpv4(at) ? 32 : 128;
        // Choose the largest network that is aligned at this address and fits into the range.
        int aligned = at.signum() == 0 ? bits : Math.min(bits, at.getLowestSetBit());
        int size = Math.min(aligned, range.upperEndpoint().subtract(at).bitLength() - 1);
        networks.add(new Prefix(address(at), bits - size).toString());
        at = at.add(BigInteger.ONE.shiftLeft(size));
      }
    }
    return networks;
  }

  private static InetAddress address(BigInteger number) {
    return isIpv4(number)
        ? InetAddresses.fromIPv4BigInteger(number.subtract(IPV4))
        : InetAddresses.fromIPv6BigInteger(number);
  }

  @Override
  public String toString() {
    return String.join(", ", networks());
  }
}
