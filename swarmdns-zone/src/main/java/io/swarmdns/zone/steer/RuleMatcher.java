package io.swarmdns.zone.steer;

import io.swarmdns.zone.text.Prefix;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/// Evaluates the conditions of a list of rules without allocating. Immutable.
///
/// The boundaries of all networks in the conditions divide the address space into numbered
/// *segments*. A network condition has the same result for all addresses of a segment.
final class RuleMatcher {
  private static final int ADDRESS_BITS = 128;

  /// Boundaries are numbers in which the IPv6 addresses follow the IPv4 addresses.
  static final BigInteger IPV6_START = BigInteger.ONE.shiftLeft(ADDRESS_BITS);

  static final BigInteger IPV6_END = IPV6_START.shiftLeft(1);

  private final Condition[] conditions;
  private final AddressMap segments;

  /// See [PrivateBlocks#without].
  final AddressMap unnamedPrivate;

  private final boolean needsNetworks;
  private final boolean needsLocations;
  private final boolean needsRegion;

  @FunctionalInterface
  private interface Condition {
    boolean test(int segment, Location location, String region);
  }

  /// @param matches the conditions of the rules; the last one matches everyone
  RuleMatcher(List<ClientMatch> matches) {
    var leaves = matches.stream().flatMap(ClientMatch::leaves).toList();
    needsNetworks = leaves.stream().anyMatch(ClientMatch.Networks.class::isInstance);
    needsRegion = leaves.stream().anyMatch(ClientMatch.NodeRegions.class::isInstance);
    needsLocations =
        leaves.stream()
            .anyMatch(leaf ->
                leaf instanceof ClientMatch.Continents
                    || leaf instanceof ClientMatch.Countries
                    || leaf instanceof ClientMatch.Subdivisions);
    var networks =
        leaves.stream()
            .flatMap(leaf ->
                leaf instanceof ClientMatch.Networks match
                    ? match.networks().stream()
                    : Stream.empty())
            .toList();
    unnamedPrivate = networks.isEmpty() ? PrivateBlocks.ALL : PrivateBlocks.without(networks);
    var boundaries = boundaries(networks);
    segments = segments(boundaries);
    conditions = compile(matches, boundaries);
  }

  /// Returns the map from addresses to segment numbers.
  AddressMap segments() {
    return segments;
  }

  boolean needsNetworks() {
    return needsNetworks;
  }

  boolean needsLocations() {
    return needsLocations;
  }

  boolean needsRegion() {
    return needsRegion;
  }

  /// Returns the index of the first matching rule.
  int firstMatch(int segment, Location location, String region) {
    return Math.min(indexOf(true, conditions, segment, location, region), conditions.length - 1);
  }

  /// Returns the index of the first condition with the given result, or the number of conditions.
  private static int indexOf(
      boolean result, Condition[] conditions, int segment, Location location, String region) {
    int index = 0;
    while (index < conditions.length
        && conditions[index].test(segment, location, region) != result) {
      index++;
    }
    return index;
  }

  private static BigInteger[] boundaries(List<Prefix> networks) {
    var ofNetworks = networks.stream().flatMap(network -> Stream.of(start(network), end(network)));
    return Stream.concat(Stream.of(BigInteger.ZERO, IPV6_START, IPV6_END), ofNetworks)
        .distinct()
        .sorted()
        .toArray(BigInteger[]::new);
  }

  static BigInteger start(Prefix network) {
    byte[] address = network.address().getAddress();
    var start = new BigInteger(1, Arrays.copyOf(address, ADDRESS_BITS / Byte.SIZE));
    return address.length == Integer.BYTES ? start : start.add(IPV6_START);
  }

  static BigInteger end(Prefix network) {
    return start(network).add(BigInteger.ONE.shiftLeft(ADDRESS_BITS - network.length()));
  }

  /// The size limit of a [SteeringPlan] keeps the segment numbers below [RangeMap#VALUE_MAX].
  private static AddressMap segments(BigInteger[] boundaries) {
    var ipv4 = new RangeMap.Builder();
    var ipv6 = new RangeMap.Builder();
    for (int segment = 0; segment < boundaries.length - 1; segment++) {
      var start = boundaries[segment];
      var family = start.testBit(ADDRESS_BITS) ? ipv6 : ipv4;
      family.setFrom(start.shiftRight(Long.SIZE).longValue(), start.longValue(), segment);
    }
    return new AddressMap(ipv4.build(), ipv6.build());
  }

  private static Condition[] compile(List<ClientMatch> matches, BigInteger[] boundaries) {
    return matches.stream().map(match -> compile(match, boundaries)).toArray(Condition[]::new);
  }

  private static Condition compile(ClientMatch match, BigInteger[] boundaries) {
    return switch (match) {
      case ClientMatch.Everyone _ -> (_, _, _) -> true;
      case ClientMatch.Networks(var networks) -> anyNetwork(networks, boundaries);
      case ClientMatch.Continents(var codes) -> (_, place, _) -> codes.contains(place.continent());
      case ClientMatch.Countries(var codes) -> (_, place, _) -> codes.contains(place.country());
      case ClientMatch.Subdivisions(var codes) ->
          any(codes.stream().map(RuleMatcher::subdivision).toArray(Condition[]::new));
      case ClientMatch.NodeRegions(var regions) -> (_, _, region) -> regions.contains(region);
      case ClientMatch.And(var operands) -> all(compile(operands, boundaries));
      case ClientMatch.Or(var operands) -> any(compile(operands, boundaries));
      case ClientMatch.Not(var operand) -> not(compile(operand, boundaries));
    };
  }

  private static Condition anyNetwork(List<Prefix> networks, BigInteger[] boundaries) {
    var covered = new BitSet();
    for (var network : networks) {
      covered.set(
          Arrays.binarySearch(boundaries, start(network)),
          Arrays.binarySearch(boundaries, end(network)));
    }
    return (segment, _, _) -> covered.get(segment);
  }

  private static Condition subdivision(String code) {
    int hyphen = code.indexOf('-');
    String country = code.substring(0, Math.max(hyphen, 0));
    String subdivision = code.substring(hyphen + 1);
    return (_, place, _) ->
        subdivision.equals(place.subdivision())
            && (country.isEmpty() || country.equals(place.country()));
  }

  private static Condition all(Condition[] operands) {
    return (segment, place, region) ->
        indexOf(false, operands, segment, place, region) == operands.length;
  }

  private static Condition any(Condition[] operands) {
    return (segment, place, region) ->
        indexOf(true, operands, segment, place, region) < operands.length;
  }

  private static Condition not(Condition operand) {
    return (segment, place, region) -> !operand.test(segment, place, region);
  }
}
