package io.swarmdns.zone.store;

import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The effect of a proposal on one zone. Guarded by the commit lock.
final class ZoneStep {
  private final ZoneId zone;
  private final @Nullable VersionStamp predecessor;
  private final @Nullable List<RRsetChange> changes;
  private final boolean changesPrivacy;
  private final UpdatedRRsets updatedBefore;
  private @Nullable ZoneVersion next;
  private boolean isDerived;

  private ZoneStep(
      ZoneId zone,
      @Nullable ZoneVersion base,
      @Nullable List<RRsetChange> changes,
      @Nullable ZoneVersion next) {
    this.zone = zone;
    predecessor = base == null || base.knownDigest() == null ? null : VersionStamp.of(base);
    this.changes = changes;
    changesPrivacy = base != null && next != null && base.isPrivate() != next.isPrivate();
    updatedBefore = base == null ? UpdatedRRsets.NONE : base.updated();
    this.next = next;
  }

  /// Creates a step that edits a zone.
  ///
  /// @param next the result of applying the changes to `base`; the step takes over the caller's
  ///   reference
  static ZoneStep edit(ZoneVersion base, List<RRsetChange> changes, ZoneVersion next) {
    return new ZoneStep(base.id(), base, changes, next);
  }

  /// Creates a step that creates a zone or replaces its whole content.
  ///
  /// @param next the zone's new content; the step takes over the caller's reference
  static ZoneStep replace(@Nullable ZoneVersion base, ZoneVersion next) {
    return new ZoneStep(next.id(), base, null, next);
  }

  static ZoneStep remove(ZoneVersion base) {
    return new ZoneStep(base.id(), base, null, null);
  }

  ZoneId zone() {
    return zone;
  }

  /// Returns the zone's new version, or null if the step removes the zone.
  @Nullable ZoneVersion next() {
    return next;
  }

  UpdatedRRsets updatedBefore() {
    return updatedBefore;
  }

  boolean changesPrivacy() {
    return changesPrivacy;
  }

  /// Returns the RRset changes of an edit, or null if the step replaces or removes the whole zone.
  @Nullable List<RRsetChange> changes() {
    return changes;
  }

  /// Marks this as the step of an overlay that only follows its base zone.
  ZoneStep asDerived() {
    isDerived = true;
    return this;
  }

  boolean isDerived() {
    return isDerived;
  }

  /// Replaces the step's version with an equivalent one that uses a new base image. The caller must
  /// release the previous version.
  void moveTo(ZoneVersion moved) {
    next = moved;
  }

  /// Returns the result to replicate. The base version's digest must have been known when this step
  /// was created.
  ZoneResult result() {
    var after = next;
    if (changes != null) {
      return new ZoneResult.Edited(
          zone,
          Objects.requireNonNull(predecessor),
          VersionStamp.of(Objects.requireNonNull(after)),
          changes);
    }
    return after == null
        ? new ZoneResult.Removed(zone, Objects.requireNonNull(predecessor))
        : new ZoneResult.Replaced(predecessor, VersionStamp.of(after), after);
  }

  /// Releases the step's version without publishing it. Newer steps for the same zone must be
  /// discarded first.
  void discard() {
    if (next != null && changes != null) {
      next.discard();
    } else if (next != null) {
      next.release();
    }
  }

  /// Discards the steps newest first, because [EditMemory] can free only its most recent
  /// allocations.
  static void discardAll(List<ZoneStep> steps) {
    steps.reversed().forEach(ZoneStep::discard);
  }
}
