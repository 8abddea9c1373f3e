package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Refusal.Kind;
import io.swarmdns.zone.text.RecordTable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks that edits from any source are well-formed before they are written to off-heap memory.
/// [ZoneValidator] decides separately whether the resulting zone may be served.
///
/// Each check returns the first problem found, or null if there is none. Stateless.
final class EditChecks {
  private static final int TYPE_MAX = 65_535;

  // RFC 6895 §3.1: the range of query types and meta types, which never occur in a zone.
  private static final int META_FIRST = 128;
  private static final int META_LAST = 255;

  private EditChecks() {}

  private record Key(DomainName owner, int type) {}

  /// Checks edits that replace whole RRsets. Each RRset may occur only once.
  static @Nullable Refusal edits(ZoneId zone, List<RRsetEdit> edits) {
    var origin = zone.origin();
    Set<Key> seen = new HashSet<>();
    for (var edit : edits) {
      var owner = edit.owner();
      var error = place(origin, owner, edit.type());
      if (error == null && !seen.add(new Key(owner, edit.type()))) {
        error = EditError.ofRRset(owner, edit.type(), " occurs more than once in the same change");
      }
      if (error == null) {
        error = data(owner, edit.type(), edit.ttlSeconds(), edit.records());
      }
      if (error == null && edit.type() == RrType.SOA) {
        error = soa(origin, owner, edit.records());
      }
      if (error != null) {
        return Refusal.of(Kind.MALFORMED, zone, error);
      }
    }
    return null;
  }

  /// Checks the operations of an edit.
  static @Nullable Refusal operations(ZoneId zone, List<EditOperation> operations) {
    for (var operation : operations) {
      var error = operation(zone.origin(), operation);
      if (error != null) {
        return Refusal.of(Kind.MALFORMED, zone, error);
      }
    }
    return null;
  }

  private static @Nullable EditError operation(DomainName origin, EditOperation operation) {
    return switch (operation) {
      case EditOperation.SetRRset(var owner, int type, int ttl, var records) ->
          added(origin, owner, type, ttl, records);
      case EditOperation.AddRecords(var owner, int type, int ttl, var records) ->
          added(origin, owner, type, ttl, records);
      case EditOperation.RemoveRecords(var owner, int type, var _) -> place(origin, owner, type);
      case EditOperation.DeleteRRset(var owner, int type) ->
          type == OverlayRules.ALL_OVERRIDES ? inZone(origin, owner) : place(origin, owner, type);
      case EditOperation.DeleteName(var owner) -> inZone(origin, owner);
      case EditOperation.Derive(var owner, var _) -> inZone(origin, owner);
    };
  }

  private static @Nullable EditError added(
      DomainName origin, DomainName owner, int type, int ttlSeconds, List<byte[]> records) {
    var error = place(origin, owner, type);
    if (error == null && records.isEmpty()) {
      error =
          EditError.ofRRset(
              owner, type, ": no records given; to remove all records, delete the RRset");
    }
    if (error == null && type == RrType.SOA) {
      error = soa(origin, owner, records);
    }
    int ttl = ttlSeconds == EditOperation.TTL_AS_IT_IS ? 0 : ttlSeconds;
    return error == null ? data(owner, type, ttl, records) : error;
  }

  /// Checks changes that another cluster node has already computed.
  ///
  /// @param serial the SOA serial that the zone must have after the changes
  static @Nullable Refusal changes(ZoneId zone, List<RRsetChange> changes, int serial) {
    var origin = zone.origin();
    Set<Key> seen = new HashSet<>();
    for (var change : changes) {
      var owner = change.owner();
      int type = change.type();
      var after = change.after();
      var error = place(origin, owner, type);
      if (error == null && !seen.add(new Key(owner, type))) {
        error = EditError.ofRRset(owner, type, " occurs more than once in the same change");
      }
      if (error == null && after != null) {
        error =
            after.records().isEmpty()
                ? EditError.ofRRset(owner, type, ": the new RRset has no records")
                : data(owner, type, after.ttlSeconds(), after.records());
      }
      if (error == null && type == RrType.SOA) {
        error = soa(origin, owner, after == null ? List.of() : after.records());
        if (error == null && after != null && Soa.serial(after) != serial) {
          error =
              EditError.ofZone(
                  "the serial in the SOA record differs from the expected serial "
                      + Integer.toUnsignedString(serial));
        }
      }
      if (error != null) {
        return Refusal.of(Kind.MALFORMED, zone, error);
      }
    }
    return null;
  }

  private static @Nullable EditError place(DomainName origin, DomainName owner, int type) {
    var error = inZone(origin, owner);
    int recordType = NoteKind.recordType(type);
    if (error == null && !isOfZones(recordType) && !RrType.isPseudo(recordType)) {
      error = EditError.at(owner, 0, "records of type " + type + " cannot be stored in a zone");
    }
    return error;
  }

  private static @Nullable EditError inZone(DomainName origin, DomainName owner) {
    return owner.isAtOrBelow(origin)
        ? null
        : new EditError(owner, 0, owner + " is not in zone " + origin, "");
  }

  /// Returns whether records of this type can be stored in a zone.
  static boolean isOfZones(int type) {
    return type > 0
        && type <= TYPE_MAX
        && type != RrType.OPT
        && (type < META_FIRST || type > META_LAST);
  }

  static @Nullable EditError data(
      DomainName owner, int type, int ttlSeconds, List<byte[]> records) {
    if (ttlSeconds < 0) {
      return EditError.ofRRset(
          owner, type, ": the TTL exceeds the maximum of 2147483647"); // RFC 2181 §8
    }
    return records.stream().allMatch(data -> RecordTable.form(type).fits(data, data.length))
        ? null
        : EditError.ofRRset(owner, type, ": the record data is malformed for this record type");
  }

  private static @Nullable EditError soa(
      DomainName origin, DomainName owner, List<byte[]> records) {
    if (!owner.equals(origin)) {
      return EditError.at(owner, RrType.SOA, "an SOA record is allowed only at the zone apex");
    }
    return records.size() == 1 ? null : EditError.ofZone("a zone must have exactly one SOA record");
  }

  /// Checks that the SOA serial increases (RFC 1982 §3.2), so that one serial never identifies two
  /// different zone contents.
  static @Nullable Refusal serial(ZoneVersion base, RRsetData soa) {
    int serial = Soa.serial(soa);
    boolean first = OwnerNode.rrset(base.apex(), RrType.SOA) == 0;
    return first || SerialArithmetic.isAbove(serial, base.serial())
        ? null
        : Refusal.of(
            Kind.SERIAL,
            base.id(),
            "SOA serial "
                + Integer.toUnsignedString(serial)
                + " is not greater than the current serial "
                + Integer.toUnsignedString(base.serial()));
  }

  /// Rejects changes that delete the SOA record, or that modify it without increasing its serial.
  static @Nullable Refusal soaRefusal(ZoneVersion base, List<RRsetChange> changes) {
    for (var change : changes) {
      var after = change.after();
      if (change.type() == RrType.SOA) {
        return after == null
            ? Refusal.of(Kind.INVALID, base.id(), "the SOA record of a zone cannot be deleted")
            : serial(base, after);
      }
    }
    return null;
  }

  /// Rejects changes that delete the last NS record at the apex (RFC 2136 §3.4.2.4).
  static @Nullable Refusal nameServerRefusal(ZoneVersion base, List<RRsetChange> changes) {
    for (var change : changes) {
      if (change.type() == RrType.NS
          && change.after() == null
          && change.owner().equals(base.origin())) {
        return Refusal.of(
            Kind.INVALID,
            base.id(),
            EditError.at(
                base.origin(),
                RrType.NS,
                "cannot delete the last NS record at the zone apex; add another NS record in the same change"));
      }
    }
    return null;
  }
}
