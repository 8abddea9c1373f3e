package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Keeps the ZONEMD records (RFC 8976) at the apex of an unsigned zone either correct or absent,
/// because verifying secondary servers reject a zone with a wrong digest.
///
/// A record with an unsupported scheme or hash algorithm is removed. The other records are
/// recomputed in a zone of up to [ZonemdHasher#RECORDS_PER_EDIT_MAX] other records. In a larger
/// zone, a record stays only if it is correct already, as the record of an imported file can be.
///
/// A signed zone is left to its signer. The callers exclude secondary zones, and keep the versions
/// alive.
public final class UnsignedZonemd {
  private UnsignedZonemd() {}

  public static boolean isIn(ZoneVersion zone) {
    return OwnerNode.rrset(zone.apex(), RrType.ZONEMD) != 0;
  }

  /// Returns the changes, completed with the change that they require of the ZONEMD records. Reads
  /// no other record if the zone has no ZONEMD record.
  ///
  /// @param changes all other changes, including that of the serial; empty to correct `zone` itself
  public static List<RRsetChange> completed(ZoneVersion zone, List<RRsetChange> changes) {
    var origin = zone.origin();
    var written = atApex(origin, RrType.ZONEMD, changes);
    if (written == null && !isIn(zone)) {
      return changes;
    }
    var before = stored(zone);
    var wanted = written == null ? before : written.after();
    if (wanted == null || isSignedAfter(zone, changes)) {
      return changes;
    }
    var completed = new ArrayList<>(changes);
    completed.removeIf(change -> ZonemdRecords.isAtApex(change, origin));
    var after = corrected(zone, NoteKind.without(completed), wanted);
    if (!Objects.equals(before, after)) {
      // The records never become dynamic, because every change writes them.
      completed.add(new RRsetChange(origin, RrType.ZONEMD, before, after));
    }
    return completed;
  }

  /// @param changes the changes to all other records
  private static @Nullable RRsetData corrected(
      ZoneVersion zone, List<RRsetChange> changes, RRsetData wanted) {
    var soa = atApex(zone.origin(), RrType.SOA, changes);
    int serial = soa == null ? zone.serial() : Soa.serial(Objects.requireNonNull(soa.after()));
    boolean isLarge = isLargeAfter(zone, changes);
    var algorithms = new TreeSet<Integer>();
    for (byte[] record : wanted.records()) {
      // A record with another serial is known to be wrong without reading the large zone.
      if (ZonemdRecords.isSupported(record)
          && (!isLarge || ZonemdRecords.serial(record) == serial)) {
        algorithms.add(ZonemdRecords.algorithm(record));
      }
    }
    var records = new ArrayList<byte[]>();
    for (int algorithm : algorithms) {
      byte[] record = ZonemdRecords.compute(zone, changes, serial, algorithm);
      if (!isLarge || wanted.contains(RrType.ZONEMD, record)) {
        records.add(record);
      }
    }
    return records.isEmpty() ? null : RRsetData.of(RrType.ZONEMD, wanted.ttlSeconds(), records);
  }

  /// Returns whether a difference between a zone and its imported content results only from the
  /// maintenance of the ZONEMD records, so that no author has to reconcile it.
  public static boolean explains(RRsetChange difference, ZoneVersion imported) {
    var origin = imported.origin();
    if (!ZonemdRecords.isAtApex(difference, origin) || imported.isSigned()) {
      return false;
    }
    if (ZonemdRecords.isRecomputation(difference, origin)) {
      return true;
    }
    var correction = completed(imported, List.of());
    var stored = correction.isEmpty() ? difference.after() : correction.getFirst().after();
    var effect =
        ZonemdRecords.authored(new RRsetChange(origin, RrType.ZONEMD, difference.before(), stored));
    return Objects.equals(effect.before(), effect.after());
  }

  /// Returns the changes without a mere recomputation of the digest. The changes of a signed zone
  /// are returned unchanged.
  public static List<RRsetChange> withoutRecomputation(
      DomainName origin, List<RRsetChange> changes) {
    var change = atApex(origin, RrType.ZONEMD, changes);
    if (change == null
        || !ZonemdRecords.isRecomputation(change, origin)
        || atApex(origin, RrType.RRSIG, changes) != null) {
      return changes;
    }
    return changes.stream().filter(each -> !ZonemdRecords.isAtApex(each, origin)).toList();
  }

  /// Returns a warning if the changes remove a ZONEMD record that cannot be recomputed.
  ///
  /// @param zone a version that has the changes to all other records, or at least the same number
  ///   of them
  public static Optional<String> removalWarning(ZoneVersion zone, List<RRsetChange> changes) {
    var change = atApex(zone.origin(), RrType.ZONEMD, changes);
    var before = change == null ? null : change.before();
    if (change == null || before == null || atApex(zone.origin(), RrType.RRSIG, changes) != null) {
      return Optional.empty();
    }
    return obstacle(zone, before.records(), change.after())
        .map(reason ->
            "the ZONEMD record of %s is removed, because %s".formatted(zone.id(), reason));
  }

  /// Returns an error if a client has added a ZONEMD record that the resulting zone cannot keep.
  static List<EditError> additionErrors(ZoneVersion after, List<RRsetChange> requested) {
    var change = atApex(after.origin(), RrType.ZONEMD, requested);
    if (change == null) {
      return List.of();
    }
    return obstacle(after, change.addedRecords(), stored(after))
        .map(reason ->
            EditError.at(
                after.origin(), RrType.ZONEMD, "cannot add the ZONEMD record, because " + reason))
        .stream()
        .toList();
  }

  /// Returns the reason why one of the records has no counterpart in `kept`.
  private static Optional<String> obstacle(
      ZoneVersion zone, List<byte[]> records, @Nullable RRsetData kept) {
    var lost = records.stream().filter(each -> !ZonemdRecords.hasMethodOf(each, kept)).toList();
    if (lost.isEmpty() || zone.isSigned()) {
      return Optional.empty();
    }
    if (isLargeAfter(zone, List.of())) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "the digest of an unsigned zone with more than %,d records is not recomputed",
              ZonemdHasher.RECORDS_PER_EDIT_MAX));
    }
    return lost.stream().allMatch(ZonemdRecords::isSupported)
        ? Optional.empty()
        : Optional.of(
            "a digest can be recomputed only with scheme 1 and hash algorithm 1 (SHA-384) or 2 (SHA-512)");
  }

  /// The ZONEMD records do not count, so that their removal cannot change the result.
  private static boolean isLargeAfter(ZoneVersion zone, List<RRsetChange> changes) {
    long records = (long) zone.recordCount() - count(stored(zone));
    for (var change : changes) {
      records += count(change.after()) - count(change.before());
    }
    return records > ZonemdHasher.RECORDS_PER_EDIT_MAX;
  }

  private static int count(@Nullable RRsetData rrset) {
    return rrset == null ? 0 : rrset.records().size();
  }

  private static boolean isSignedAfter(ZoneVersion zone, List<RRsetChange> changes) {
    var change = atApex(zone.origin(), RrType.RRSIG, changes);
    if (change == null) {
      return zone.isSigned();
    }
    var signatures = change.after();
    return signatures != null
        && signatures.records().stream().anyMatch(data -> RRsetData.covered(data) == RrType.SOA);
  }

  private static @Nullable RRsetData stored(ZoneVersion zone) {
    var apex = new NodeRRsets(zone.origin());
    apex.read(zone.apex());
    return apex.ofType(RrType.ZONEMD);
  }

  private static @Nullable RRsetChange atApex(
      DomainName origin, int type, List<RRsetChange> changes) {
    for (var change : changes) {
      if (change.type() == type && change.owner().equals(origin)) {
        return change;
      }
    }
    return null;
  }
}
