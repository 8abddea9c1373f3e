package io.swarmdns.ctl.migrate;

import io.swarmdns.zone.text.Prefix;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/// An immutable set of IP addresses, stored as ranges of integers. IPv6 addresses are numbered from
/// 0, and IPv4 addresses from 2^128.
public final class AddressSet {
  private static final BigInteger IPV4 = BigInteger.ONE.shiftLeft(128);
  private static final BigInteger END = IPV4.add(BigInteger.ONE.shiftLeft(32));

  public static final AddressSet NONE = new AddressSet(List.of());
  public static final AddressSet ALL = new AddressSet(List.of(new Range(BigInteger.ZERO, END)));

  /// Collects the [#union] of a stream; empty if the stream is empty.
  public static final Collector<AddressSet, ?, Optional<AddressSet>> UNION =
      Collectors.collectingAndThen(
          Collectors.toList(),
          sets -> sets.isEmpty() ? Optional.empty() : Optional.of(union(sets)));

  /// A range of addresses, as integers.
  ///
  /// @param end the exclusive upper bound
  private record Range(BigInteger begin, BigInteger end) {}

  /// The ranges in ascending order. They neither overlap nor touch.
  private final List<Range> ranges;

  private AddressSet(List<Range> ranges) {
    this.ranges = ranges;
  }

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
    return new AddressSet(List.of(new Range(begin, end)));
  }

  private static BigInteger number(InetAddress address) {
    var number = new BigInteger(1, address.getAddress());
    return address.getAddress().length == 4 ? number.add(IPV4) : number;
  }

  private static boolean isIpv4(BigInteger number) {
    return number.compareTo(IPV4) >= 0;
  }

  public AddressSet or(AddressSet other) {
    return union(List.of(this, other));
  }

  /// Unlike repeated calls of [#or], sorts the ranges only once.
  public static AddressSet union(List<AddressSet> sets) {
    var all = new ArrayList<Range>();
    sets.forEach(set -> all.addAll(set.ranges));
    all.sort(Comparator.comparing(Range::begin));
    var joined = new ArrayList<Range>();
    for (var range : all) {
      if (!joined.isEmpty() && joined.getLast().end.compareTo(range.begin) >= 0) {
        var last = joined.removeLast();
        joined.add(new Range(last.begin, last.end.max(range.end)));
      } else {
        joined.add(range);
      }
    }
    return new AddressSet(joined);
  }

  /// Returns all IPv4 and IPv6 addresses that are not in this set.
  private AddressSet complement() {
    var gaps = new ArrayList<Range>();
    var at = BigInteger.ZERO;
    for (var range : ranges) {
      if (range.begin.compareTo(at) > 0) {
        gaps.add(new Range(at, range.begin));
      }
      at = range.end;
    }
    if (at.compareTo(END) < 0) {
      gaps.add(new Range(at, END));
    }
    return new AddressSet(gaps);
  }

  public AddressSet and(AddressSet other) {
    return complement().or(other.complement()).complement();
  }

  public AddressSet minus(AddressSet other) {
    return complement().or(other).complement();
  }

  public boolean isEmpty() {
    return ranges.isEmpty();
  }

  public boolean isWithin(AddressSet other) {
    return minus(other).isEmpty();
  }

  /// Returns the shortest list of CIDR networks, such as `192.0.2.0/24`, that covers exactly this
  /// set.
  public List<String> networks() {
    var networks = new ArrayList<String>();
    for (var range : ranges) {
      for (var at = range.begin; at.compareTo(range.end) < 0; ) {
        int bits = isIpv4(at) ? 32 : 128;
        // Choose the largest network that is aligned at this address and fits into the range.
        int aligned = at.signum() == 0 ? bits : Math.min(bits, at.getLowestSetBit());
        int size = Math.min(aligned, range.end.subtract(at).bitLength() - 1);
        networks.add(new Prefix(address(at, bits), bits - size).toString());
        at = at.add(BigInteger.ONE.shiftLeft(size));
      }
    }
    return networks;
  }

  private static InetAddress address(BigInteger number, int bits) {
    byte[] digits = (bits == 32 ? number.subtract(IPV4) : number).toByteArray();
    byte[] bytes = new byte[bits / 8];
    int count = Math.min(digits.length, bytes.length);
    System.arraycopy(digits, digits.length - count, bytes, bytes.length - count, count);
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new AssertionError(Arrays.toString(bytes), e);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AddressSet set && set.ranges.equals(ranges);
  }

  @Override
  public int hashCode() {
    return ranges.hashCode();
  }

  @Override
  public String toString() {
    return String.join(", ", networks());
  }
}
