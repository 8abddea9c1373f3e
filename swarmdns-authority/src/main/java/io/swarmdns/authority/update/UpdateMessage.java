package io.swarmdns.authority.update;

import io.swarmdns.authority.update.UpdateReader.UpdateRecord;
import io.swarmdns.zone.message.RecordReader;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.Rcode;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.Precondition;
import io.swarmdns.zone.text.RecordTable;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An update (RFC 2136) in the terms of the zone store.
///
/// @param prerequisites what must hold for any of it to be made
/// @param operations made one after the other
public record UpdateMessage(
    DomainName zone, List<Precondition> prerequisites, List<EditOperation> operations) {
  private static final int CLASS_IN = RecordReader.CLASS_IN;
  private static final int CLASS_NONE = 254;
  private static final int CLASS_ANY = 255;

  private static final int PREREQUISITES = 1;
  private static final int UPDATES = 2;

  public UpdateMessage {
    prerequisites = List.copyOf(prerequisites);
    operations = List.copyOf(operations);
  }

  /// @param message without a signature
  /// @throws UpdateRefused when it is malformed, or about other zones
  public static UpdateMessage of(byte[] message) throws UpdateRefused {
    var reader = new UpdateReader(message);
    if (reader.count(0) != 1) {
      throw UpdateReader.malformed(reader.count(0) + " zones in an update; one is meant");
    }
    var zone = reader.zone();
    var preconditions = new PrerequisiteSection(zone);
    for (int left = reader.count(PREREQUISITES); left > 0; left--) {
      preconditions.add(requireInZone(zone, reader.next()));
    }
    var steps = new UpdateSection(zone);
    for (int left = reader.count(UPDATES); left > 0; left--) {
      steps.add(requireInZone(zone, reader.next()));
    }
    return new UpdateMessage(zone, preconditions.all(), steps.all());
  }

  private static UpdateRecord requireInZone(DomainName zone, UpdateRecord rr) throws UpdateRefused {
    if (!rr.owner().isAtOrBelow(zone)) {
      throw new UpdateRefused(Rcode.NOTZONE, rr.owner() + " is not in zone " + zone);
    }
    return rr;
  }

  private static void requireNoRdata(UpdateRecord rr) throws UpdateRefused {
    if (rr.data().length > 0) {
      throw UpdateReader.malformed(rr + " has data where none belongs");
    }
  }

  private static UpdateRefused wrongClass(DomainName zone, UpdateRecord rr) {
    return UpdateReader.malformed(
        rr + " is of class " + rr.rrClass() + ", and zone " + zone + " of class IN");
  }

  /// What is to change (RFC 2136 §2.5). Records of one RRset that come in a row are one step:
  /// thousands would else be sorted anew for each.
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
        throw UpdateReader.malformed(rr + ": no zone has such records");
      }
      if (rr.rrClass() != CLASS_IN && rr.ttlSeconds() != 0) {
        throw UpdateReader.malformed("the deletion of " + rr + " has a TTL");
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
        throw UpdateReader.malformed(rr + " has no data"); // where the class allows that
      }
      if (first == null || !rr.isSameRRset(first) || needsOwnOperation(rr)) {
        flush();
        first = rr;
      }
      records.add(rr.data());
    }

    /// Whether each record counts: of some an RRset has one, and the last name server stays.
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

  /// The prerequisites (RFC 2136 §2.4); records of class IN are compared RRset by RRset.
  private static final class PrerequisiteSection {
    private record Key(DomainName owner, int type) {}

    private final DomainName zone;
    private final List<Precondition> valueIndependent = new ArrayList<>();
    private final Map<Key, List<byte[]>> valueDependent = new LinkedHashMap<>();

    PrerequisiteSection(DomainName zone) {
      this.zone = zone;
    }

    void add(UpdateRecord rr) throws UpdateRefused {
      if (rr.ttlSeconds() != 0) {
        throw UpdateReader.malformed("the prerequisite " + rr + " has a TTL");
      }
      var owner = rr.owner();
      int type = rr.type();
      boolean isName = type == RrType.ANY && rr.rrClass() != CLASS_IN;
      if (!isName && RecordTypes.isMeta(type)) {
        throw UpdateReader.malformed("the prerequisite " + rr + ": no zone has such records");
      }
      switch (rr.rrClass()) {
        case CLASS_IN ->
            valueDependent
                .computeIfAbsent(new Key(owner, type), _ -> new ArrayList<>())
                .add(rr.data());
        case CLASS_ANY -> {
          requireNoRdata(rr);
          valueIndependent.add(
              isName
                  ? new Precondition.NameExists(zone, owner)
                  : new Precondition.RRsetExists(zone, owner, type));
        }
        case CLASS_NONE -> {
          requireNoRdata(rr);
          valueIndependent.add(
              isName
                  ? new Precondition.NameAbsent(zone, owner)
                  : new Precondition.RRsetAbsent(zone, owner, type));
        }
        default -> throw wrongClass(zone, rr);
      }
    }

    List<Precondition> all() {
      valueDependent.forEach((key, records) ->
          valueIndependent.add(
              new Precondition.RRsetEquals(
                  zone, key.owner, key.type, Precondition.RRsetEquals.ANY_TTL, records)));
      return valueIndependent;
    }
  }
}
