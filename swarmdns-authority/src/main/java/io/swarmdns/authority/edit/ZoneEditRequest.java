package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.ZoneFields;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/// The change that a changeset requests for one zone.
public sealed interface ZoneEditRequest {
  ZoneId zone();

  /// Applies operations to the zone's current content.
  ///
  /// @param renames the old and new names whose notes move after the operations
  /// @param dynamic the written RRsets that become or stay dynamic
  record Incremental(
      ZoneId zone,
      List<EditOperation> operations,
      Map<DomainName, DomainName> renames,
      Set<UpdatedRRsets.Key> dynamic)
      implements ZoneEditRequest {
    public Incremental {
      operations = List.copyOf(operations);
    }

    public Incremental(ZoneId zone, List<EditOperation> operations) {
      this(zone, operations, Map.of(), Set.of());
    }

    /// Every step of a timed change writes or deletes the notes of that change.
    boolean isTimedStep() {
      return operations.stream()
          .anyMatch(operation ->
              NoteKind.TIMED.has(
                  operation instanceof EditOperation.DeleteRRset deletion
                      ? deletion.type()
                      : RestrictedSources.writtenType(operation)));
    }

    /// Returns the same edit, in which all written RRsets become dynamic.
    Incremental asDynamic() {
      var written = new HashSet<UpdatedRRsets.Key>();
      for (var operation : operations) {
        int type =
            operation instanceof EditOperation.RemoveRecords removal
                ? removal.type()
                : RestrictedSources.writtenType(operation);
        written.add(new UpdatedRRsets.Key(operation.owner(), type));
      }
      return new Incremental(zone, operations, renames, written);
    }
  }

  /// Applies the operations of a dynamic update (RFC 2136).
  ///
  /// @param fenceIndex present if several holders may submit the update; see [LateCopies]
  record DnsUpdate(ZoneId zone, List<EditOperation> operations, OptionalLong fenceIndex)
      implements ZoneEditRequest {
    public DnsUpdate {
      operations = List.copyOf(operations);
    }
  }

  /// Applies a precomputed difference between two versions of the zone. The new serial is higher
  /// than the current one.
  ///
  /// @param hasOverrides whether the changes include the override marks of an overlay
  /// @param toleratesOtherNames whether other names may have changed since the expected serial
  record Difference(
      ZoneId zone, List<RRsetChange> changes, boolean hasOverrides, boolean toleratesOtherNames)
      implements ZoneEditRequest {
    public Difference {
      changes = List.copyOf(changes);
    }
  }

  /// Creates or replaces the whole zone.
  ///
  /// @param version the new content, with one reference that the editor releases or passes on
  /// @param mustBeNew whether the edit is rejected if the zone already exists
  /// @param upload the ID under which the zone stream was already appended to the replicated log;
  ///   empty if the stream is included in the edit's log entry
  /// @param history for a moved zone, its history in the previous placement group, oldest record
  ///   first
  record FullZone(
      ZoneVersion version, boolean mustBeNew, ByteString upload, List<HistoryRecord> history)
      implements ZoneEditRequest {
    public FullZone {
      history = List.copyOf(history);
    }

    /// Creates a request without history, for a zone that is not being moved from another placement
    /// group.
    public FullZone(ZoneVersion version, boolean mustBeNew, ByteString upload) {
      this(version, mustBeNew, upload, List.of());
    }

    @Override
    public ZoneId zone() {
      return version.id();
    }
  }

  /// Creates or renews the zone's DNSSEC signatures.
  ///
  /// @param names the names to check in addition to the apex
  /// @param full whether to sign the whole zone and build a new NSEC or NSEC3 chain
  record Signing(ZoneId zone, List<DomainName> names, boolean full) implements ZoneEditRequest {
    public Signing {
      names = List.copyOf(names);
    }
  }

  /// Makes the zone private or public.
  record Privacy(ZoneId zone, boolean isPrivate) implements ZoneEditRequest {}

  /// Sets all TTLs or the SOA fields; see [FieldEdit].
  record Fields(ZoneId zone, ZoneFields fields) implements ZoneEditRequest {}

  /// Deletes the zone.
  record Removal(ZoneId zone) implements ZoneEditRequest {}

  /// Restores the content that the zone had at the given serial, under a new serial.
  ///
  /// @param serial empty for the version before the last change
  /// @param changeId the request ID that the last change must have; may be empty
  record RollBack(ZoneId zone, OptionalInt serial, ByteString changeId) implements ZoneEditRequest {
    public RollBack(ZoneId zone, int serial) {
      this(zone, OptionalInt.of(serial), ByteString.EMPTY);
    }
  }

  /// Reverts the one change that produced the given serial, and keeps later changes.
  ///
  /// @param serial empty for the last change
  /// @param changeId the request ID that the change must have; may be empty
  record Undo(ZoneId zone, OptionalInt serial, ByteString changeId) implements ZoneEditRequest {}
}
