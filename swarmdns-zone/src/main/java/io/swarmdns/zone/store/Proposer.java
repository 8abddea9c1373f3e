package io.swarmdns.zone.store;

import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Refusal.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Validates zone changes and computes the resulting [ZoneStep]s, or returns a [Refusal]. Runs
/// under the commit lock and changes nothing that is visible to readers.
final class Proposer {
  /// Finds the newest published or proposed version of a zone. Returns null if the zone does not
  /// exist.
  @FunctionalInterface
  interface Newest {
    @Nullable ZoneVersion of(ZoneId zone);
  }

  private static final String WRONG_HASH_SEED =
      "the zone version was built with a different name hash seed than the zone store uses";

  private final Workbench workbench;
  private final ZoneValidator validator;
  private final Newest newest;
  private final IntUnaryOperator nextSerial;
  private final Supplier<ZoneSigner> signer;
  private final OwnerLookup lookup;
  private final Preconditions preconditions;
  private final DraftSigner draftSigner;
  private final OverlayProposer overlays;

  /// @param nextSerial computes a zone's next serial from its current serial
  Proposer(
      Workbench workbench,
      ZoneValidator validator,
      OverlayRegistry registry,
      Newest newest,
      IntUnaryOperator nextSerial,
      Supplier<ZoneSigner> signer) {
    this.nextSerial = nextSerial;
    this.signer = signer;
    this.workbench = workbench;
    this.validator = validator;
    this.newest = newest;
    lookup = new OwnerLookup(workbench.hasher());
    preconditions = new Preconditions(lookup);
    draftSigner = new DraftSigner(workbench, lookup, nextSerial);
    overlays = new OverlayProposer(registry, workbench, lookup, newest, nextSerial, signer);
  }

  OverlayProposer overlays() {
    return overlays;
  }

  /// Checks the preconditions, validates the changes and adds the resulting steps to `steps`.
  ///
  /// @param steps an empty list that receives the steps; if this method returns a refusal or
  ///   throws, the caller must discard the steps that were added
  /// @return the refusal, or null if the changes are accepted
  @Nullable Refusal propose(
      List<ZoneChange> changes, List<Precondition> conditions, List<ZoneStep> steps) {
    for (var condition : conditions) {
      var refusal = preconditions.refusal(condition, newest.of(condition.zone()));
      if (refusal != null) {
        return refusal;
      }
    }
    Set<ZoneId> seen = new HashSet<>();
    for (var change : changes) {
      Refusal refusal;
      try {
        refusal = seen.add(change.zone()) ? step(change, steps) : duplicateZone(change.zone());
      } catch (EditRefused e) {
        refusal = Refusal.of(Kind.INVALID, change.zone(), e.error);
      }
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  static Refusal duplicateZone(ZoneId zone) {
    return Refusal.of(
        Kind.MALFORMED, zone, "zone " + zone + " occurs more than once in the same commit");
  }

  private @Nullable Refusal step(ZoneChange change, List<ZoneStep> steps) {
    var zone = change.zone();
    var base = newest.of(zone);
    return switch (change) {
      case ZoneChange.Create(ZoneVersion version) ->
          base == null
              ? replace(null, version, steps)
              : Refusal.of(Kind.ZONE_EXISTS, zone, "zone " + zone + " already exists");
      case ZoneChange.Replace(ZoneVersion version) -> replace(base, version, steps);
      case ZoneChange.Succeed(ZoneVersion version) -> succeed(base, version, steps);
      case ZoneChange.Restore(ZoneVersion version) -> place(base, version, steps);
      case ZoneChange.Edit(var _, var edits) ->
          edit(
              change,
              EditChecks.edits(zone, edits),
              draft -> EditResolver.set(draft, edits),
              steps);
      case ZoneChange.Update update -> edit(change, update.operations(), steps);
      case ZoneChange.Authored authored -> edit(change, authored.operations(), steps);
      case ZoneChange.KeepingDynamic(var edit, _) ->
          edit(change, SteeringEdit.operationsOf(edit), steps);
      case ZoneChange.Dynamic(var _, var operations) ->
          edit(
              change,
              EditChecks.operations(zone, operations),
              draft -> applyUpdate(draft, operations),
              steps);
      case ZoneChange.Sign sign -> base == null ? noSuchZone(zone) : sign(base, sign, steps);
      case ZoneChange.Privacy(var _, boolean isPrivate) ->
          base == null
              ? noSuchZone(zone)
              : base.isPrivate() == isPrivate ? null : make(base, PrivacyMark.toggle(base), steps);
      case ZoneChange.Remove _ -> {
        if (base != null) {
          steps.add(ZoneStep.remove(base));
        }
        yield null;
      }
    };
  }

  private static Refusal noSuchZone(ZoneId zone) {
    return Refusal.of(Kind.NO_SUCH_ZONE, zone, "zone " + zone + " does not exist");
  }

  private @Nullable Refusal replace(
      @Nullable ZoneVersion base, ZoneVersion version, List<ZoneStep> steps) {
    if (base != null && base.isSigned() && !version.isSigned()) {
      var signing = signer.get().of(base);
      if (signing.isPresent()) {
        return Refusal.of(
            Kind.PRECONDITION,
            version.id(),
            "the zone is signed, but its new content could not be signed;"
                + " try again, and check: swarmctl dnssec status "
                + ShellCommand.word(version.id()));
      }
    }
    var refusal = place(base, version, steps);
    return refusal == null ? new ResultChecks(validator, base, version).wholeZone() : refusal;
  }

  private @Nullable Refusal succeed(
      @Nullable ZoneVersion base, ZoneVersion version, List<ZoneStep> steps) {
    if (base != null) {
      if (VersionStamp.of(base).equals(VersionStamp.of(version))) {
        return null;
      }
      if (version.serial() - base.serial() <= 0) {
        return Refusal.of(
            Kind.SERIAL,
            version.id(),
            "SOA serial "
                + Integer.toUnsignedString(version.serial())
                + " is not greater than the current serial "
                + Integer.toUnsignedString(base.serial()));
      }
      if (base.isSigned() && version.isSigned()) {
        var refusal =
            ResultChecks.invalid(version.id(), validator.unsignedBy(base, version, List.of()));
        if (refusal != null) {
          return refusal;
        }
      }
    }
    return replace(base, version, steps);
  }

  @Nullable Refusal place(@Nullable ZoneVersion base, ZoneVersion version, List<ZoneStep> steps) {
    if (!lookup.hasSameHashSeed(version)) {
      return Refusal.of(Kind.MALFORMED, version.id(), WRONG_HASH_SEED);
    }
    steps.add(ZoneStep.replace(base, version));
    version.retain(); // the step needs its own reference, because the caller's is always released
    return null;
  }

  private @Nullable Refusal edit(
      ZoneChange edit, List<EditOperation> operations, List<ZoneStep> steps) {
    var malformed = EditChecks.operations(edit.zone(), operations);
    return edit(
        edit, malformed, draft -> operations.forEach(it -> EditResolver.apply(draft, it)), steps);
  }

  private static void applyUpdate(ZoneDraft draft, List<EditOperation> operations) {
    operations.forEach(it -> IgnoredUpdates.applyUnlessIgnored(draft, it));
    OrphanedDs.deletions(draft, operations).forEach(it -> EditResolver.apply(draft, it));
  }

  /// Computes, signs and validates an edit of one zone.
  ///
  /// @param malformed the refusal from [EditChecks], or null if the edit is well-formed
  /// @param resolve applies the edit to the draft
  private @Nullable Refusal edit(
      ZoneChange submitted,
      @Nullable Refusal malformed,
      Consumer<ZoneDraft> resolve,
      List<ZoneStep> steps) {
    var edit = submitted instanceof ZoneChange.KeepingDynamic(var inner, _) ? inner : submitted;
    var base = newest.of(edit.zone());
    if (base == null) {
      return noSuchZone(edit.zone());
    }
    if (malformed != null) {
      return malformed;
    }
    Optional<ZoneSigner.Signing> signing;
    try {
      signing = signer.get().of(base);
    } catch (IllegalStateException e) {
      return cannotSign(base, e);
    }
    if (signing.isPresent() && !signing.get().hasBegun(base)) {
      // The zone has signing keys, but this signer has not signed it yet. If the zone is already
      // signed, it was just imported and still has the previous signer's NSEC or NSEC3 chain.
      if (base.isSigned()) {
        return Refusal.of(
            Kind.BUSY,
            base.id(),
            EditError.ofZone("the whole zone is about to be signed again")
                .withAdvice("retry the change shortly"));
      }
      signing = Optional.empty();
    }
    if (base.isOverlay() && base.isSigned() && signing.isEmpty()) {
      return Refusal.of(
          Kind.BUSY,
          base.id(),
          EditError.ofZone("the overlay is about to be unsigned")
              .withAdvice("retry the change shortly"));
    }
    var draft = draft(base);
    var overlay = overlays.begin(base, draft, edit);
    var steering = new SteeringEdit(base, draft, edit);
    Consumer<ZoneDraft> operations = overlay.isEmpty() ? resolve : _ -> overlay.get().resolve(edit);
    boolean isTransfer =
        edit instanceof ZoneChange.Update update
            && update.unsigning() == ZoneChange.Unsigning.NOT_OURS;
    if (isTransfer) {
      operations.accept(draft);
      base.notes()
          .forEach((owner, type, _) -> {
            if (NoteRule.KEPT_BY_TRANSFER.excludes(type)) {
              draft.replace(owner, type, null);
            }
          });
    } else {
      steering.apply(
          each -> new AutomaticPtrEdit(base, steering.operations()).apply(each, operations));
    }
    // The difference of an import, a rollback or a restore already includes the comments.
    if (!base.notes().isEmpty() && (isTransfer || !(edit instanceof ZoneChange.Update))) {
      CommentPairing.realign(draft, steering.operations());
    }
    boolean isByClient = edit instanceof ZoneChange.Authored || edit instanceof ZoneChange.Dynamic;
    if (isByClient) {
      Placeholders.removeIfSuperseded(draft);
    }
    if (signer.get().isUnsigning(base.id())) {
      DraftSigner.unsignEdit(base, draft);
    } else if (edit instanceof ZoneChange.Authored && base.isSigned() && signing.isEmpty()) {
      steering.rejectInExternallySignedZone();
    }
    signing.ifPresentOrElse(draft::leaveTo, steering::removeVariantSignatures);
    var marks = new DynamicMarkEdit(base, draft, submitted);
    marks.keepMarks(steering.operations());
    // A takeover raises the serial, which would break an external signature.
    if (!base.isSigned() || signing.isPresent()) {
      marks.listTakeovers(isByClient ? steering.operations() : List.of());
    }
    overlay.ifPresent(it -> it.finish(edit, nextSerial));
    var changes = draft.changes();
    if (changes.isEmpty()) {
      return null;
    }
    var refusal = EditChecks.soaRefusal(base, changes);
    if (refusal != null) {
      return refusal;
    }
    var requested = NoteKind.without(changes);
    if (changes.stream().noneMatch(change -> change.type() == RrType.SOA)) {
      draft.raiseSerial(nextSerial);
      changes = draft.changes();
    }
    changes = marks.marked(changes);
    if (signing.isPresent()) {
      try {
        changes = draftSigner.signEdit(base, draft, changes, signing.get());
      } catch (IllegalStateException e) {
        return cannotSign(base, e);
      }
    } else if (!isTransfer) {
      changes = UnsignedZonemd.completed(base, changes);
    }
    refusal = make(base, changes, steps);
    if (refusal != null) {
      return refusal;
    }
    var next = Objects.requireNonNull(steps.getLast().next());
    return new ResultChecks(validator, base, next).edit(edit, requested, changes, signer.get());
  }

  private static Refusal cannotSign(ZoneVersion base, IllegalStateException cause) {
    return Refusal.of(
        Kind.INVALID, base.id(), "this node cannot sign the zone: " + cause.getMessage());
  }

  private @Nullable Refusal sign(ZoneVersion base, ZoneChange.Sign change, List<ZoneStep> steps) {
    var draft = draft(base);
    boolean isWhole;
    try {
      if (base.isOverlay() && (overlays.follow(base, change.names(), steps) || !base.isSigned())) {
        return null;
      }
      var signing = signer.get().of(base);
      if (signing.isEmpty() || !draftSigner.signZone(base, draft, change, signing.get())) {
        return null;
      }
      isWhole = change.isAnew() || !signing.get().hasBegun(base);
    } catch (IllegalStateException e) {
      return cannotSign(base, e);
    }
    var refusal = make(base, draft.changes(), steps);
    return refusal == null && isWhole
        ? ResultChecks.invalid(
            base.id(),
            signer.get().problems(Objects.requireNonNull(steps.getLast().next())).stream()
                .map(EditError::ofZone)
                .toList())
        : refusal;
  }

  ZoneDraft draft(ZoneVersion base) {
    return new ZoneDraft(base, lookup, new NodeRRsets(base.origin()));
  }

  @Nullable Refusal make(ZoneVersion base, List<RRsetChange> changes, List<ZoneStep> steps) {
    ZoneVersion next;
    try {
      next = edited(base, changes);
    } catch (EditRefused e) {
      return Refusal.of(Kind.INVALID, base.id(), e.error);
    }
    steps.add(ZoneStep.edit(base, changes, next));
    return null;
  }

  private ZoneVersion edited(ZoneVersion base, List<RRsetChange> changes) {
    var edited = ZoneEditor.apply(base, changes, workbench);
    if (Objects.equals(edited.nsec3Parameters(), base.nsec3Parameters())) {
      return edited;
    }
    // The NSEC3 parameters have changed. An image indexes only one chain for denial of existence,
    // so build a new image.
    try {
      return ImageCompaction.imageOf(edited, workbench.hasher());
    } finally {
      edited.discard();
    }
  }
}
