package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Separates the two parts of ZONEMD records (RFC 8976 §2.2). An author chooses the TTL, the scheme
/// and the hash algorithm, whereas the serial and the digest follow from the zone's content.
public final class ZonemdRecords {
  private static final int SCHEME_AT = 4;
  private static final int ALGORITHM_AT = 5;
  private static final int DIGEST_AT = 6;
  private static final byte SIMPLE = 1;

  private ZonemdRecords() {}

  /// Returns whether the change concerns the zone's digest. A ZONEMD record below the apex is
  /// ordinary data (RFC 8976 §2.1).
  public static boolean isAtApex(RRsetChange change, DomainName origin) {
    return change.type() == RrType.ZONEMD && change.owner().equals(origin);
  }

  /// Returns whether the change affects only the serials and digests of the ZONEMD records at the
  /// apex.
  public static boolean isRecomputation(RRsetChange change, DomainName origin) {
    var before = change.before();
    var after = change.after();
    return isAtApex(change, origin)
        && before != null
        && after != null
        && authored(before).equals(authored(after));
  }

  /// Returns a change of ZONEMD records without the serials and digests. The result is suitable
  /// only for comparisons.
  public static RRsetChange authored(RRsetChange change) {
    var before = change.before();
    var after = change.after();
    return new RRsetChange(
        change.owner(),
        change.type(),
        before == null ? null : authored(before),
        after == null ? null : authored(after));
  }

  private static RRsetData authored(RRsetData rrset) {
    var methods = rrset.records().stream().map(ZonemdRecords::method).toList();
    return RRsetData.of(RrType.ZONEMD, rrset.ttlSeconds(), methods);
  }

  /// Returns the Scheme and Hash Algorithm fields.
  private static byte[] method(byte[] record) {
    return Arrays.copyOfRange(record, Math.min(SCHEME_AT, record.length), DIGEST_AT);
  }

  /// Returns whether the RRset has a record with the scheme and the hash algorithm of `record`.
  static boolean hasMethodOf(byte[] record, @Nullable RRsetData rrset) {
    return rrset != null
        && rrset.records().stream().anyMatch(each -> Arrays.equals(method(each), method(record)));
  }

  static boolean isSupported(byte[] record) {
    return record.length >= DIGEST_AT
        && record[SCHEME_AT] == SIMPLE
        && ZonemdHasher.supports(algorithm(record));
  }

  static int serial(byte[] record) {
    return NetworkOrder.getInt(record, 0);
  }

  static int algorithm(byte[] record) {
    return record[ALGORITHM_AT] & 0xff;
  }

  /// Returns the record that a zone must have after the changes.
  ///
  /// @param serial the zone's serial after the changes
  static byte[] compute(ZoneVersion zone, List<RRsetChange> changes, int serial, int algorithm) {
    byte[] digest = ZonemdHasher.digest(zone, changes, algorithm);
    return ByteBuffer.allocate(DIGEST_AT + digest.length)
        .putInt(serial)
        .put(SIMPLE)
        .put((byte) algorithm)
        .put(digest)
        .array();
  }
}
