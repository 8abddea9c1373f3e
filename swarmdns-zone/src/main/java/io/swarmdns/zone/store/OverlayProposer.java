package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Refusal.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Adds the steps with which overlay zones follow their base zones in the same commit. An overlay
/// that cannot follow never causes a refusal. It is reported as outdated instead, and the leader
/// updates it in a later commit. Runs under the commit lock.
record OverlayProposer(
    OverlayRegistry registry,
    Workbench workbench,
    OwnerLookup lookup,
    Proposer.Newest newest,
    IntUnaryOperator nextSerial,
    Supplier<ZoneSigner> signer) {

  /// When a base zone is replaced as a whole, its overlays follow in the same commit only if they
  /// and the base zone have at most this many records, because all names must be compared.
  private static final int COMPARED_RECORDS_MAX = 10_000;

  /// Returns the newest versions of a zone's overlays.
  private List<ZoneVersion> overlays(ZoneId base) {
    var overlays = new ArrayList<ZoneVersion>();
    for (var id : registry.of(base)) {
      var zone = newest.of(id);
      if (zone != null && zone.isOverlay()) {
        overlays.add(zone);
      }
    }
    return overlays;
  }

  /// Rejects steps that would leave an overlay without its base zone, or less private than it.
  @Nullable Refusal refusal(List<ZoneStep> steps) {
    for (var step : steps) {
      var error = registry.isPaused(step.zone()) ? null : error(step, steps);
      if (error != null) {
        return Refusal.of(Kind.INVALID, step.zone(), error);
      }
    }
    return null;
  }

  private @Nullable String error(ZoneStep step, List<ZoneStep> steps) {
    var zone = step.zone();
    var next = step.next();
    if (next == null) {
      return overlays(zone).stream().anyMatch(overlay -> after(overlay.id(), steps) != null)
          ? "cannot delete %s, because it has overlays in views; delete these first (see swarmctl zone list %<s)"
              .formatted(zone)
          : null;
    }
    if (!next.isOverlay()) {
      return null;
    }
    var base = after(next.keyOwner(), steps);
    if (base == null) {
      return missingBase(next);
    }
    return base.isPrivate() && !next.isPrivate() && stepOf(base.id(), steps) == null
        ? "the overlay %s cannot be public while its base zone is private".formatted(zone)
        : null;
  }

  private static String missingBase(ZoneVersion overlay) {
    return "the overlay %s needs its base zone %s in the same placement group; if the base zone is being moved, retry later"
        .formatted(overlay.id(), overlay.keyOwner());
  }

  private static @Nullable ZoneStep stepOf(ZoneId zone, List<ZoneStep> steps) {
    return steps.stream().filter(step -> step.zone().equals(zone)).findFirst().orElse(null);
  }

  private @Nullable ZoneVersion after(ZoneId zone, List<ZoneStep> steps) {
    var step = stepOf(zone, steps);
    return step == null ? newest.of(zone) : step.next();
  }

  /// Appends the derived steps.
  ///
  /// @return the overlays that may differ from their base zones after the commit
  List<ZoneId> derive(List<ZoneStep> steps) {
    var outdated = new ArrayList<ZoneId>();
    for (int i = 0, requested = steps.size(); i < requested; i++) {
      var step = steps.get(i);
      var next = step.next();
      if (next == null) {
        continue;
      }
      if (step.changes() == null && next.isOverlay()) {
        outdated.add(step.zone()); // It was built from an earlier version of its base zone.
      }
      for (var overlay : overlays(step.zone())) {
        if (stepOf(overlay.id(), steps) != null || !tryToFollow(overlay, step, steps)) {
          outdated.add(overlay.id());
        }
      }
    }
    return outdated;
  }

  /// Returns whether the overlay has followed the step of its base zone completely.
  private boolean tryToFollow(ZoneVersion overlay, ZoneStep baseStep, List<ZoneStep> steps) {
    var base = Objects.requireNonNull(baseStep.next());
    var changes = baseStep.changes();
    overlay.digest(); // A step needs the digest of its predecessor.
    if (changes != null && changes.stream().allMatch(it -> NoteKind.PRIVATE.has(it.type()))) {
      if (base.isPrivate() && !overlay.isPrivate()) {
        steps.add(step(overlay, changes).asDerived());
      }
      return true;
    }
    int records = Math.max(base.recordCount(), overlay.recordCount());
    if (registry.isPaused(overlay.id()) || changes == null && records > COMPARED_RECORDS_MAX) {
      return false;
    }
    var names = new LinkedHashSet<DomainName>();
    if (changes == null) {
      for (var zone : List.of(base, overlay)) {
        lookup.forEachAtOrBelow(zone, zone.origin(), names::add);
        names.addAll(zone.notes().byOwner().keySet());
      }
    } else {
      changes.forEach(change -> names.add(change.owner()));
    }
    try {
      follow(overlay, base, names).map(ZoneStep::asDerived).ifPresent(steps::add);
    } catch (RuntimeException _) {
      return false; // The later attempt reports the reason, if it fails too.
    }
    return overlay.isSigned() == base.isSigned()
        && Objects.equals(overlay.nsec3Parameters(), base.nsec3Parameters());
  }

  /// Adds the step that brings names of an overlay up to date. Returns false if they already are.
  ///
  /// @throws IllegalStateException if this node cannot sign the overlay
  boolean follow(ZoneVersion overlay, Collection<DomainName> names, List<ZoneStep> steps) {
    var step = follow(overlay, base(overlay), names);
    step.ifPresent(steps::add);
    return step.isPresent();
  }

  private Optional<ZoneStep> follow(
      ZoneVersion overlay, ZoneVersion base, Collection<DomainName> names) {
    var signing = signing(overlay);
    var draft = new ZoneDraft(overlay, lookup, new NodeRRsets(overlay.origin()));
    new OverlayEdit(base, overlay, draft, lookup).inherit(names);
    if (draft.changes().isEmpty()) {
      return Optional.empty();
    }
    draft.raiseSerial(nextSerial);
    var changes = draft.changes();
    if (signing.isPresent()) {
      changes =
          new DraftSigner(workbench, lookup, nextSerial)
              .signEdit(overlay, draft, changes, signing.get());
    }
    return Optional.of(step(overlay, changes));
  }

  private ZoneStep step(ZoneVersion overlay, List<RRsetChange> changes) {
    return ZoneStep.edit(overlay, changes, ZoneEditor.apply(overlay, changes, workbench));
  }

  /// An overlay is signed for the first time, and unsigned, only as a whole.
  private Optional<ZoneSigner.Signing> signing(ZoneVersion overlay) {
    return overlay.isSigned()
        ? Optional.of(
            signer
                .get()
                .of(overlay)
                .filter(signing -> signing.hasBegun(overlay))
                .orElseThrow(() -> new IllegalStateException("its keys are no longer in use")))
        : Optional.empty();
  }

  /// Prepares a client's edit of a zone. Returns empty if the zone is not an overlay.
  ///
  /// @throws EditRefused if the edit drops an override in an ordinary zone
  Optional<OverlayEdit> begin(ZoneVersion zone, ZoneDraft draft, ZoneChange edit) {
    if (zone.isOverlay()) {
      return Optional.of(new OverlayEdit(base(zone), zone, draft, lookup));
    }
    if (edit instanceof ZoneChange.Authored(var _, var operations)
        && operations.stream().anyMatch(OverlayEdit::changesMark)) {
      throw new EditRefused(
          zone.id()
              + " is not an overlay, so it has no overrides to reset; delete the records instead");
    }
    return Optional.empty();
  }

  private ZoneVersion base(ZoneVersion overlay) {
    var base = newest.of(overlay.keyOwner());
    if (base == null) {
      throw new EditRefused(missingBase(overlay));
    }
    return base;
  }
}
