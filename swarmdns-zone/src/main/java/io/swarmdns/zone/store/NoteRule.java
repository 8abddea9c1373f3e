package io.swarmdns.zone.store;

import io.swarmdns.zone.name.NameHash;
import java.util.EnumSet;
import java.util.Set;

/// The policy of each [NoteKind]: how the operations on a zone treat its notes. Operations consult
/// these rules instead of naming kinds, and a new kind does not compile until it is decided here.
public enum NoteRule {
  /// An export writes the note, and an import takes it from the file.
  IN_ZONE_FILE,
  /// The note stays when a zone file replaces the zone's content.
  KEPT_BY_IMPORT,
  /// The note stays when a primary server supplies the zone's content.
  KEPT_BY_TRANSFER,
  /// The note moves with the records when their name is renamed.
  RENAMED,
  /// A rollback or an undo reverts the note.
  ROLLED_BACK,
  /// A restore of the zone brings the note back.
  RESTORED,
  /// An overlay inherits the note together with its RRset.
  INHERITED;

  private static Set<NoteRule> of(int type) {
    return switch (NoteKind.of(type)) {
      case DISABLED, COMMENTS, SPELLING ->
          EnumSet.of(KEPT_BY_IMPORT, KEPT_BY_TRANSFER, RENAMED, ROLLED_BACK, RESTORED, INHERITED);
      // A rename sets a source record like any other record.
      case SOURCE -> EnumSet.of(IN_ZONE_FILE, ROLLED_BACK, RESTORED, INHERITED);
      case RESTRICTED -> EnumSet.of(IN_ZONE_FILE, RENAMED, ROLLED_BACK, RESTORED, INHERITED);
      // Every edit and every zone file sets this mark again.
      case FIXED_FAMILY -> EnumSet.of(RESTORED, INHERITED);
      case PLAN, HEALTHY, NO_ADDRESSES -> EnumSet.of(INHERITED);
      case VARIANT_SIGNATURES, PLAN_PARTS -> Set.of();
      case PRIVATE -> EnumSet.of(KEPT_BY_IMPORT, KEPT_BY_TRANSFER, RESTORED);
      case OVERLAY, OVERRIDE, TIMED, DYNAMIC -> EnumSet.of(KEPT_BY_IMPORT, ROLLED_BACK, RESTORED);
      case AUTOMATIC_PTR ->
          type == AutomaticPtrs.SOURCES
              ? EnumSet.of(KEPT_BY_IMPORT, ROLLED_BACK, RESTORED)
              : EnumSet.of(INHERITED);
    };
  }

  /// Returns whether the type is a note that follows this rule.
  public boolean includes(int type) {
    return NoteKind.isNote(type) && of(type).contains(this);
  }

  /// Returns whether the type is a note that does not follow this rule.
  public boolean excludes(int type) {
    return NoteKind.isNote(type) && !of(type).contains(this);
  }

  /// Copies the notes of this rule into the content that replaces a zone.
  ///
  /// @param next the caller's reference is exchanged for one to the result
  public ZoneVersion carryOver(ZoneVersion current, ZoneVersion next, NameHash hasher) {
    var lookup = new OwnerLookup(hasher);
    var draft = new ZoneDraft(next, lookup, new NodeRRsets(next.origin()));
    CommentPairing.realigned(current.notes().filter(this::includes), current, next, lookup)
        .forEach(draft::put);
    return Derivations.applyDraft(next, draft, hasher);
  }
}
