package io.swarmdns.admin.zone.edit;

import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.authority.submit.ZoneImport;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ZoneDifference;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.PrivacyMark;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneBranch;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Encodes a planned import, so that the client can have it judged together with other zones.
public final class ZoneDifferences {
  /// A larger import is judged alone.
  private static final int BYTES_MAX = 1 << 20;

  private ZoneDifferences() {}

  /// Returns empty if the import is too large.
  static Optional<ZoneDifference> encode(PlannedZone zone, int group, ImportHeader header) {
    if (zone.isTooLarge()) {
      return Optional.empty();
    }
    var changes = new ArrayList<>(zone.changes());
    var before = marks(zone, Side.BEFORE);
    var after = marks(zone, Side.AFTER);
    before.forEach((owner, type, mark) -> {
      if (!after.at(owner).containsKey(type)) {
        changes.add(new RRsetChange(owner, type, mark, null));
      }
    });
    after.forEach((owner, type, mark) -> {
      if (!mark.equals(before.at(owner).get(type))) {
        changes.add(new RRsetChange(owner, type, before.at(owner).get(type), mark));
      }
    });
    boolean isNew = !zone.exists(Side.BEFORE);
    if (!isNew) {
      changes.removeIf(change -> change.type() == PrivacyMark.TYPE); // An import keeps the privacy.
    }
    var difference =
        ZoneDifference.newBuilder()
            .setOrigin(zone.id().toString())
            .setGroup(group)
            .setIsNew(isNew)
            .addAllChanges(ZoneMessages.message(changes).getChangesList())
            .addAllOverride(header.getOverrideList())
            .setPlannedGuards(header.getPlannedGuards())
            .setSetup(ZoneImport.setup(header))
            .build();
    return Optional.of(difference).filter(it -> it.getSerializedSize() <= BYTES_MAX);
  }

  /// Returns the parts of the import's header that a difference carries.
  public static ImportHeader header(ZoneDifference difference) {
    return ImportHeader.newBuilder()
        .setOrigin(difference.getOrigin())
        .addAllOverride(difference.getOverrideList())
        .setPlannedGuards(difference.getPlannedGuards())
        .setSetup(difference.getSetup())
        .setPlannedView(true) // The zone's own plan has checked the view.
        .build();
  }

  private static ZoneNotes marks(PlannedZone zone, Side side) {
    return zone.version(side)
        .map(ZoneVersion::notes)
        .orElse(ZoneNotes.NONE)
        .filter(ZoneDifferences::isMark);
  }

  /// Whether a note decides which records are served, and to whom.
  private static boolean isMark(int type) {
    return NoteKind.OVERRIDE.has(type)
        || NoteKind.OVERLAY.has(type)
        || NoteKind.PRIVATE.has(type)
        || NoteKind.FIXED_FAMILY.has(type);
  }

  /// @throws IllegalArgumentException if the client has sent malformed changes
  public static List<RRsetChange> decode(ZoneId zone, ZoneDifference difference) {
    var changes = ZoneMessages.changes(difference.getChangesList());
    for (var change : changes) {
      int type = change.type();
      if (NoteKind.isNote(type) && !RrType.isPseudo(type) && !isMark(type)) {
        throw new IllegalArgumentException("record type " + type + " is out of range");
      }
    }
    ZoneBranch.requireWellFormed(zone, changes);
    return changes;
  }
}
