package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A change to one zone, as passed to [ZoneStore#commit] or [ZoneStore#propose].
public sealed interface ZoneChange {
  ZoneId zone();

  /// Returns the zone versions that the changes contain.
  static List<ZoneVersion> versionsOf(List<ZoneChange> changes) {
    var versions = new ArrayList<ZoneVersion>();
    for (var change : changes) {
      if (change instanceof WholeZone whole) {
        versions.add(whole.version());
      }
    }
    return versions;
  }

  /// A change that supplies the zone's whole content.
  sealed interface WholeZone extends ZoneChange {
    /// Returns a version built with the store's hasher. The store takes over the caller's
    /// reference, and releases it if the change is rejected.
    ZoneVersion version();

    @Override
    default ZoneId zone() {
      return version().id();
    }
  }

  /// Creates a zone with the given content. Rejected if the zone already exists.
  record Create(ZoneVersion version) implements WholeZone {}

  /// Replaces the zone's content regardless of its current serial, or creates the zone if it does
  /// not exist.
  record Replace(ZoneVersion version) implements WholeZone {}

  /// Replaces the zone's content with a newer version, or creates the zone if it does not exist.
  /// Rejected if the SOA serial would not increase (RFC 1982), because secondary servers detect
  /// changes by the serial. A version with the zone's current serial and content is accepted and
  /// has no effect.
  record Succeed(ZoneVersion version) implements WholeZone {}

  /// Replaces the zone's content without validation. Used for a version that was transferred from a
  /// primary server, or that was already validated before a restart.
  record Restore(ZoneVersion version) implements WholeZone {}

  /// Creates, replaces or deletes RRsets in a zone. The store increases the SOA serial (RFC 1982),
  /// unless the edits set an SOA record with a greater serial. Edits that have no effect leave the
  /// serial unchanged.
  ///
  /// The change is rejected if an owner name is outside the zone, if RDATA is malformed, or if the
  /// zone would lose its SOA record or the last NS record at its apex.
  ///
  /// @param edits the edits, which are applied atomically; each RRset may occur only once
  record Edit(ZoneId zone, List<RRsetEdit> edits) implements ZoneChange {
    public Edit {
      edits = List.copyOf(edits);
    }
  }

  /// Like [Edit], but expressed as operations relative to the zone's current content.
  /// [ZoneValidator#unsignedBy] checks that a signed zone remains correctly signed.
  ///
  /// @param operations the operations, which are applied in order
  /// @param unsigning whether the change may leave a signed zone unsigned
  record Update(ZoneId zone, List<EditOperation> operations, Unsigning unsigning)
      implements ZoneChange {
    public Update {
      operations = List.copyOf(operations);
    }

    /// Creates a change that is rejected if it would leave a signed zone unsigned.
    public Update(ZoneId zone, List<EditOperation> operations) {
      this(zone, operations, Unsigning.REFUSED);
    }
  }

  /// Like [Update], but for records that a client has just written, and not for earlier content
  /// that is restored. The change must also pass [ZoneValidator#errorsInNewRecords].
  record Authored(ZoneId zone, List<EditOperation> operations) implements ZoneChange {
    public Authored {
      operations = List.copyOf(operations);
    }
  }

  /// Applies an edit in which RRsets stay dynamic if they only get a new TTL, or if their records
  /// are only disabled or enabled.
  ///
  /// @param edit an [Authored] or an [Update] change
  /// @param marks whether an RRset is dynamic afterwards, where the edit decides this itself
  record KeepingDynamic(ZoneChange edit, Map<UpdatedRRsets.Key, Boolean> marks)
      implements ZoneChange {
    public KeepingDynamic {
      marks = Map.copyOf(marks);
    }

    @Override
    public ZoneId zone() {
      return edit.zone();
    }
  }

  /// Like [Authored], but for a DNS UPDATE message. Operations that RFC 2136 §3.4.2 requires a
  /// server to ignore are skipped ([IgnoredUpdates]).
  record Dynamic(ZoneId zone, List<EditOperation> operations) implements ZoneChange {
    public Dynamic {
      operations = List.copyOf(operations);
    }
  }

  /// Signs a zone with the store's [ZoneSigner]. The whole zone is processed if it has not been
  /// signed yet or if `isAnew` is true. Valid signatures are kept, and the serial is unchanged if
  /// there is nothing to do.
  ///
  /// In an overlay zone, the names are first brought up to date with the base zone. If that changes
  /// the overlay, nothing else is done.
  ///
  /// @param names the names whose signatures are checked in addition to those at the apex
  /// @param isAnew whether to process the whole zone, for example to switch between NSEC and NSEC3
  record Sign(ZoneId zone, List<DomainName> names, boolean isAnew) implements ZoneChange {
    public Sign {
      names = List.copyOf(names);
    }
  }

  /// Sets or removes the [PrivacyMark]. The records and the serial stay the same.
  record Privacy(ZoneId zone, boolean isPrivate) implements ZoneChange {}

  /// Specifies whether an edit may turn a signed zone into an unsigned one.
  enum Unsigning {
    /// The zone must stay signed. An edit of a few records is not meant to disable DNSSEC.
    REFUSED,
    /// The zone is allowed to become unsigned, because the edit applies a complete zone file, and
    /// that file might have no signatures.
    ALLOWED,
    /// The zone is a secondary zone, and its primary server is responsible for the content. The
    /// store checks only that the data can be stored and served.
    NOT_OURS
  }

  /// Removes a zone. Has no effect if the zone does not exist.
  record Remove(ZoneId zone) implements ZoneChange {}
}
