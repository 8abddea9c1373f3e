package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.List;

/// What one zone of a changeset should become.
public sealed interface ZoneEditRequest {
  DomainName origin();

  /// Steps relative to what it is.
  record Incremental(DomainName origin, List<EditOperation> operations) implements ZoneEditRequest {
    public Incremental {
      operations = List.copyOf(operations);
    }
  }

  /// Steps of an update by DNS (RFC 2136).
  record DnsUpdate(DomainName origin, List<EditOperation> operations) implements ZoneEditRequest {
    public DnsUpdate {
      operations = List.copyOf(operations);
    }
  }

  /// A difference that was found; the serial rises above what it is.
  record Difference(DomainName origin, List<RRsetChange> changes) implements ZoneEditRequest {
    public Difference {
      changes = List.copyOf(changes);
    }
  }

  /// This content.
  ///
  /// @param version counted once for the editor, which gives the count back or hands it on
  /// @param mustBeNew whether it is refused when the zone is there
  /// @param upload where its stream has been put into the log before; empty: it goes with the edit
  /// @param history of the zone in the placement group that it comes from, the oldest step first
  record FullZone(
      ZoneVersion version, boolean mustBeNew, ByteString upload, List<HistoryRecord> history)
      implements ZoneEditRequest {
    public FullZone {
      history = List.copyOf(history);
    }

    /// A content that comes from no other group.
    public FullZone(ZoneVersion version, boolean mustBeNew, ByteString upload) {
      this(version, mustBeNew, upload, List.of());
    }

    @Override
    public DomainName origin() {
      return version.origin();
    }
  }

  /// Its signatures.
  ///
  /// @param names to look at beside the apex
  /// @param full whether all of it is signed, with a new chain of proofs
  record Signing(DomainName origin, List<DomainName> names, boolean full)
      implements ZoneEditRequest {
    public Signing {
      names = List.copyOf(names);
    }
  }

  /// Nothing.
  record Removal(DomainName origin) implements ZoneEditRequest {}

  /// What it was at a serial, under a new one.
  record RollBack(DomainName origin, int serial) implements ZoneEditRequest {}

  /// What it would be without the change that led to a serial.
  record Undo(DomainName origin, int serial) implements ZoneEditRequest {}
}
