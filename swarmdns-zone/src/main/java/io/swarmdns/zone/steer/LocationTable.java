package io.swarmdns.zone.steer;

import io.swarmdns.zone.text.Prefix;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Maps IPv4 and IPv6 addresses to locations. Neighbouring networks with the same location are
/// merged. Immutable.
public final class LocationTable {
  /// The table of a node without a geolocation database.
  public static final LocationTable EMPTY = new Builder().build();

  private final AddressMap numbers;
  private final Location[] locations;

  private LocationTable(AddressMap numbers, Location[] locations) {
    this.numbers = numbers;
    this.locations = locations;
  }

  /// Returns the location of an address, without allocating. An IPv4 address is IPv4-mapped.
  public Location locate(long high, long low) {
    return locations[RangeMap.value(numbers.lookup(high, low))];
  }

  /// Returns the number of distinct locations, not counting [Location#UNKNOWN].
  public int locationCount() {
    return locations.length - 1;
  }

  public long sizeBytes() {
    return numbers.sizeBytes();
  }

  /// Returns all distinct locations, starting with [Location#UNKNOWN].
  public List<Location> locations() {
    return List.of(locations);
  }

  /// Writes the address ranges, which take at most [#sizeBytes].
  public void writeRanges(ByteBuffer out) {
    numbers.ipv4().writeTo(out);
    numbers.ipv6().writeTo(out);
  }

  /// The inverse of [#writeRanges] and [#locations], for data whose checksum the caller has
  /// verified.
  public static LocationTable read(ByteBuffer ranges, List<Location> locations) {
    return new LocationTable(
        new AddressMap(RangeMap.read(ranges), RangeMap.read(ranges)),
        locations.toArray(Location[]::new));
  }

  /// Returns the map from addresses to the arguments of [#location].
  AddressMap numbers() {
    return numbers;
  }

  Location location(int number) {
    return locations[number];
  }

  /// Collects disjoint networks, in ascending order within each address family.
  public static final class Builder {
    /// Keeps a table, its predecessor and the copies made while building within the default heap.
    private static final int RANGES_MAX = 8_000_000;

    private final RangeMap.Builder ipv4 = new RangeMap.Builder();
    private final RangeMap.Builder ipv6 = new RangeMap.Builder();
    private final Map<Location, Integer> numbers = new LinkedHashMap<>(Map.of(Location.UNKNOWN, 0));

    /// @throws IllegalArgumentException if the network is out of order, or the table is full
    public Builder add(Prefix network, Location location) {
      int number = numbers.computeIfAbsent(location, _ -> numbers.size());
      if (number > RangeMap.VALUE_MAX || ipv4.size() + ipv6.size() > RANGES_MAX) {
        throw new IllegalArgumentException(
            "there are more than %d locations or %d address ranges"
                .formatted(RangeMap.VALUE_MAX, RANGES_MAX));
      }
      byte[] address = network.address().getAddress();
      var bits = ByteBuffer.wrap(Arrays.copyOf(address, 2 * Long.BYTES));
      var family = address.length == Integer.BYTES ? ipv4 : ipv6;
      family.setNetwork(bits.getLong(), bits.getLong(), network.length(), number);
      return this;
    }

    public LocationTable build() {
      return new LocationTable(
          new AddressMap(ipv4.build(), ipv6.build()), numbers.keySet().toArray(Location[]::new));
    }
  }
}
