package io.swarmdns.authority.update;

import io.swarmdns.authority.update.UpdateReader.UpdateRecord;
import io.swarmdns.zone.message.RecordReader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.Precondition;
import io.swarmdns.zone.text.RecordTable;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An UPDATE message (RFC 2136), translated into the zone store's preconditions and operations.
///
/// @param prerequisites the conditions that must all hold before any operation is applied
/// @param operations the changes, in the order in which they are applied
public record UpdateMessage(
    ZoneId zone, List<Precondition> prerequisites, List<EditOperation> operations) {
  static final int CLASS_IN = RecordReader.CLASS_IN;
  static final int CLASS_NONE = 254;
  static final int CLASS_ANY = 255;

  private static final int PREREQUISITES = 1;
  private static final int UPDATES = 2;

  public UpdateMessage {
    prerequisites = List.copyOf(prerequisites);
    operations = List.copyOf(operations);
  }

  /// @param message the UPDATE message without its TSIG record
  /// @param view the view that the requester selects, because the message names only the origin
  /// @throws UpdateRefused if the message is malformed or has a record outside its zone
  public static UpdateMessage of(byte[] message, String view) throws UpdateRefused {
    var reader = new UpdateReader(message);
    if (reader.count(0) != 1) {
      throw UpdateReader.malformed(
          "the zone section of an UPDATE must have exactly one entry, but has " + reader.count(0));
    }
    var zone = reader.zone();
    var id = new ZoneId(zone, view);
    var preconditions = new UpdatePrerequisites(id);
    for (int left = reader.count(PREREQUISITES); left > 0; left--) {
      preconditions.add(requireInZone(zone, reader.next()));
    }
    var steps = new UpdateSection(zone);
    for (int left = reader.count(UPDATES); left > 0; left--) {
      steps.add(requireInZone(zone, reader.next()));
    }
    return new UpdateMessage(id, preconditions.all(), steps.all());
  }

  private static UpdateRecord requireInZone(DomainName zone, UpdateRecord rr) throws UpdateRefused {
    if (!rr.owner().isAtOrBelow(zone)) {
      throw new UpdateRefused(Rcode.NOTZONE, rr.owner() + " is not in zone " + zone);
    }
    return rr;
  }

  static void requireNoRdata(UpdateRecord rr) throws UpdateRefused {
    if (rr.data().length > 0) {
      throw UpdateReader.malformed(rr + " must have empty RDATA, because its class is ANY or NONE");
    }
  }

  static UpdateRefused wrongClass(DomainName zone, UpdateRecord rr) {
    return UpdateReader.malformed(
        rr + " has class " + rr.rrClass() + ", but zone " + zone + " has class IN");
  }

  /// Parses the update section (RFC 2136 §2.5). Consecutive records of one RRset are merged into
  /// one operation, because a large RRset would otherwise be sorted again for every record.
  private static final class UpdateSection {
    private final DomainName zone;
    private final List<EditOperation> operations = new ArrayList<>();
    private final List<byte[]> records = new ArrayList<>();
    private @Nullable UpdateRecord first;

    UpdateSection(DomainName zone) {
      this.zone = zone;
    }

    void add(UpdateRecord rr) throws UpdateRefused {
      boolean isWhole = rr.rrClass() == CLASS_ANY && rr.type() == RrType.ANY;
      if (!isWhole && RecordTypes.isMeta(rr.type())) {
        throw UpdateReader.malformed(
            "cannot update " + rr + ": meta types and query types cannot be stored in a zone");
      }
      if (rr.rrClass() != CLASS_IN && rr.ttlSeconds() != 0) {
        throw UpdateReader.malformed("the deletion of " + rr + " must have TTL 0");
      }
      switch (rr.rrClass()) {
        case CLASS_IN, CLASS_NONE -> addRecord(rr);
        case CLASS_ANY -> {
          requireNoRdata(rr);
          flush();
          operations.add(
              isWhole
                  ? new EditOperation.DeleteName(rr.owner())
                  : new EditOperation.DeleteRRset(rr.owner(), rr.type()));
        }
        default -> throw wrongClass(zone, rr);
      }
    }

    private void addRecord(UpdateRecord rr) throws UpdateRefused {
      if (!RecordTable.form(rr.type()).fits(rr.data(), rr.data().length)) {
        // Check this here, because the message parser accepts empty RDATA, which is valid in
        // prerequisites and in the deletion of an RRset.
        throw UpdateReader.malformed(rr + " has no RDATA");
      }
      if (first == null || !rr.isSameRRset(first) || needsOwnOperation(rr)) {
        flush();
        first = rr;
      }
      records.add(rr.data());
    }

    /// Whether the record needs its own operation and must not be merged with adjacent records. RFC
    /// 2136 has per-record rules for these types: SOA, CNAME and DNAME RRsets hold only one record,
    /// and the last NS record at the apex is never deleted.
    private boolean needsOwnOperation(UpdateRecord rr) {
      return switch (rr.type()) {
        case RrType.SOA, RrType.CNAME, RrType.DNAME -> true;
        case RrType.NS -> rr.owner().equals(zone);
        default -> false;
      };
    }

    private void flush() {
      var row = first;
      if (row != null) {
        operations.add(
            row.rrClass() == CLASS_IN
                ? new EditOperation.AddRecords(row.owner(), row.type(), row.ttlSeconds(), records)
                : new EditOperation.RemoveRecords(row.owner(), row.type(), records));
      }
      records.clear();
      first = null;
    }

    List<EditOperation> all() {
      flush();
      return operations;
    }
  }
}
