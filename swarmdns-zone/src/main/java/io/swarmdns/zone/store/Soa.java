package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.RrType;
import java.util.List;
import java.util.Optional;

/// Accesses the five numeric fields at the end of SOA RDATA (RFC 1035 §3.3.13), in an off-heap
/// [RRset], an [RRsetData] or a byte array. See [SerialArithmetic] for comparing and incrementing
/// serials.
public final class Soa {
  /// The total size of the five numeric fields. The serial is the first field.
  public static final int NUMBERS_BYTES = 20;

  private Soa() {}

  static int serial(long rrset) {
    return Memory.getInt(numbers(rrset));
  }

  public static int refreshSeconds(long rrset) {
    return Memory.getInt(numbers(rrset) + 4);
  }

  public static int retrySeconds(long rrset) {
    return Memory.getInt(numbers(rrset) + 8);
  }

  public static int expireSeconds(long rrset) {
    return Memory.getInt(numbers(rrset) + 12);
  }

  public static int minimumSeconds(long rrset) {
    return Memory.getInt(numbers(rrset) + 16);
  }

  static int negativeTtlSeconds(long rrset) {
    long minimum = minimumSeconds(rrset) & 0xffffffffL;
    return (int) Math.min(RRset.ttl(rrset), minimum);
  }

  /// Returns the address of the numeric fields, which are the last bytes of the RRset's first
  /// record.
  private static long numbers(long rrset) {
    long record = RRset.records(rrset);
    return record + 12 + Memory.getShort(record + 10) - NUMBERS_BYTES;
  }

  /// Reads the serial from SOA RDATA in a byte array.
  ///
  /// @param end the offset in `bytes` just after the SOA RDATA
  public static int serial(byte[] bytes, int end) {
    return NetworkOrder.getInt(bytes, end - NUMBERS_BYTES);
  }

  /// Overwrites the serial of SOA RDATA in a byte array.
  ///
  /// @param end the offset in `bytes` just after the SOA RDATA
  public static void putSerial(byte[] bytes, int end, int serial) {
    NetworkOrder.putInt(bytes, end - NUMBERS_BYTES, serial);
  }

  /// Returns the TTL of negative answers (RFC 2308 §5).
  public static int negativeTtlSeconds(RRsetData soa) {
    byte[] data = soa.records().getFirst();
    long minimum = NetworkOrder.getInt(data, data.length - Integer.BYTES) & 0xffffffffL;
    return (int) Math.min(soa.ttlSeconds(), minimum);
  }

  public static int serial(RRsetData soa) {
    byte[] data = soa.records().getFirst();
    return serial(data, data.length);
  }

  /// Returns a copy of the SOA RRset with the given serial.
  public static RRsetData withSerial(RRsetData soa, int serial) {
    byte[] data = soa.records().getFirst().clone();
    putSerial(data, data.length, serial);
    return new RRsetData(soa.ttlSeconds(), List.of(data));
  }

  /// Returns a copy of an SOA change in which the new record has the given serial.
  public static RRsetChange withSerial(RRsetChange soa, int serial) {
    var after = soa.after();
    return after == null
        ? soa
        : new RRsetChange(soa.owner(), soa.type(), soa.before(), withSerial(after, serial));
  }

  /// Returns whether the change modifies only the serial of an SOA record.
  public static boolean isOfSerialAlone(RRsetChange change) {
    var before = change.before();
    var after = change.after();
    return change.type() == RrType.SOA
        && before != null
        && after != null
        && withSerial(before, serial(after)).equals(after);
  }

  /// Returns a change that sets only the zone's serial, or empty if the zone has no SOA record.
  ///
  /// @param zone a version that the caller keeps alive during the call
  public static Optional<RRsetChange> change(ZoneVersion zone, int serial) {
    var rrsets = new NodeRRsets(zone.origin());
    rrsets.read(zone.apex());
    return Optional.ofNullable(rrsets.ofType(RrType.SOA))
        .map(soa -> new RRsetChange(zone.origin(), RrType.SOA, soa, withSerial(soa, serial)));
  }
}
