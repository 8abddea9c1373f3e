package io.swarmdns.zone.store;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.text.RecordTypes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Keeps derived data consistent with its [SourceRecord] during one edit.
///
/// The edit's operations see only authored data, so they can neither change derived records nor
/// merge with them. Afterwards, a name that has a source record gets its earlier addresses back,
/// whether they were derived or not, so that the name is not empty until its next [Derivation].
record SteeringEdit(ZoneVersion base, ZoneDraft draft, ZoneChange edit) {
  private static final List<NoteKind> DERIVED_NOTES =
      List.of(NoteKind.PLAN, NoteKind.HEALTHY, NoteKind.NO_ADDRESSES, NoteKind.VARIANT_SIGNATURES);

  /// Applies the edit to the draft.
  ///
  /// @param resolve applies the ordinary operations
  /// @throws EditRefused if a source record is invalid or conflicts with other records
  void apply(Consumer<ZoneDraft> resolve) {

    if (edit instanceof ZoneChange.Dynamic) {
      operations().forEach(this::checkUpdate);
    }
    var owners = owners();
    owners.forEach(this::hideDerived);
    resolve.accept(draft);
    owners.forEach(this::markFixedFamily);
    owners.forEach(this::check);
    owners.stream().filter(this::hasSteeringData).forEach(this::restoreDerived);
    for (var operation : operations()) {
      if (operation instanceof EditOperation.Derive derive) {
        source(derive.owner()).ifPresent(source -> derive(source, derive));
      }
    }
  }

  /// Removes the signatures of the variants at all edited names, in a zone that is not signed.
  void removeVariantSignatures() {
    if (base.notes().isEmpty()) {
      return;
    }
    for (var owner : owners()) {
      for (int type : SourceRecord.DERIVED_TYPES) {
        draft.replace(owner, NoteKind.VARIANT_SIGNATURES.on(type), null);
      }
    }
  }

  /// Rejects new source records in a zone whose keys the cluster does not have.
  void rejectInExternallySignedZone() {
    for (var owner : owners()) {
      if (source(owner).isPresent() && !source(owner).equals(formerSource(owner))) {
        throw new EditRefused(owner, source(owner).get().type(), SourceRecord.SIGNED_EXTERNALLY);
      }
    }
  }

  private boolean hasSteeringData(DomainName owner) {
    return formerSource(owner).isPresent()
        || draft.after(owner).keySet().stream().anyMatch(NoteKind::isSteering);
  }

  List<EditOperation> operations() {
    return operationsOf(edit);
  }

  static List<EditOperation> operationsOf(ZoneChange edit) {
    return switch (edit) {
      case ZoneChange.Update update -> update.operations();
      case ZoneChange.Authored authored -> authored.operations();
      case ZoneChange.Dynamic dynamic -> dynamic.operations();
      default -> List.of();
    };
  }

  /// Returns the names that the edit's operations refer to.
  private List<DomainName> owners() {
    var owners =
        edit instanceof ZoneChange.Edit(var _, var edits)
            ? edits.stream().map(RRsetEdit::owner)
            : operations().stream().map(EditOperation::owner);
    return owners.distinct().toList();
  }

  private Optional<SourceRecord> source(DomainName owner) {
    return SourceRecord.of(owner, draft.after(owner));
  }

  private Optional<SourceRecord> formerSource(DomainName owner) {
    return SourceRecord.of(owner, draft.before(owner));
  }

  private void checkUpdate(EditOperation operation) {
    var source = formerSource(operation.owner()).orElse(null);
    var notes = draft.before(operation.owner());
    boolean changesDerived =
        source != null
            && switch (operation) {
              case EditOperation.SetRRset set -> source.covers(set.type(), notes);
              case EditOperation.AddRecords add -> source.covers(add.type(), notes);
              case EditOperation.RemoveRecords remove -> source.covers(remove.type(), notes);
              case EditOperation.DeleteRRset delete -> source.covers(delete.type(), notes);
              case EditOperation.DeleteName _, EditOperation.Derive _ -> true;
            };
    if (source != null && changesDerived) {
      throw new EditRefused(
          source.owner(),
          source.type(),
          "an UPDATE cannot change records that are derived from the name's %s record"
              .formatted(RecordTypes.name(source.type())));
    }
  }

  private void hideDerived(DomainName owner) {
    formerSource(owner).stream()
        .flatMap(source ->
            SourceRecord.DERIVED_TYPES.stream()
                .filter(type -> source.covers(type, draft.before(owner))))
        .forEach(type -> draft.replace(owner, type, null));
  }

  /// An overlay inherits the mark together with the ALIAS record.
  private void markFixedFamily(DomainName owner) {
    var types = draft.after(owner).keySet();
    if (!base.isOverlay()
        || !types.contains(RrType.ALIAS)
        || types.contains(NoteKind.OVERRIDE.on(RrType.ALIAS))) {
      draft.replace(owner, AliasFamilies.FIXED, AliasFamilies.markFor(types));
    }
  }

  private void check(DomainName owner) {
    var source = source(owner);
    if (source.isPresent()) {
      if (!source.equals(formerSource(owner))) {
        require(source.get(), SourceChecks.contentError(source.get()));
      }
      checkConflicts(source.get());
    }
    if (isAdded(owner, RrType.NS) || isAdded(owner, RrType.DNAME)) {
      base.notes().byOwner().tailMap(owner, false).keySet().stream()
          .takeWhile(name -> name.isAtOrBelow(owner))
          .forEach(name -> source(name).ifPresent(this::checkOcclusion));
    }
  }

  private boolean isAdded(DomainName owner, int type) {
    return draft.after(owner).containsKey(type) && !draft.before(owner).containsKey(type);
  }

  private void checkConflicts(SourceRecord source) {
    require(source, SourceChecks.conflict(source, draft.origin(), draft::after));
  }

  /// Checks only the names above a source record. Its own name may still show derived records.
  private void checkOcclusion(SourceRecord source) {
    require(
        source,
        SourceChecks.conflict(
            source,
            draft.origin(),
            name -> name.equals(source.owner()) ? Map.of() : draft.after(name)));
  }

  private static void require(SourceRecord source, Optional<String> error) {
    if (error.isPresent()) {
      throw new EditRefused(source.owner(), source.type(), error.get());
    }
  }

  private void restoreDerived(DomainName owner) {
    var source = source(owner);
    var former = formerSource(owner);
    var before = draft.before(owner);
    // If the source record is unchanged, the zone checks reject new records beside its CNAME.
    boolean keepsCname = source.equals(former) || SourceChecks.allowsCname(draft.types(owner));
    for (int type : SourceRecord.DERIVED_TYPES) {
      boolean isDerived = source.filter(it -> it.covers(type, draft.after(owner))).isPresent();
      boolean keeps = isDerived && (type != RrType.CNAME || keepsCname);
      if (keeps) {
        draft.replace(owner, type, before.get(type));
      }
      for (var kind : DERIVED_NOTES) {
        draft.replace(owner, kind.on(type), keeps ? before.get(kind.on(type)) : null);
      }
      if (isDerived != former.filter(it -> it.covers(type, before)).isPresent()) {
        draft.report(owner, RrType.ALIAS);
        draft.report(owner, type);
      }
      if (!source.equals(former)) {
        // The history keeps the former plan, even if a job replaces the plan only later.
        draft.report(owner, NoteKind.PLAN.on(type));
        draft.report(owner, AliasFamilies.FIXED);
      }
    }
    for (int type : SourceRecord.TYPES) {
      if (draft.get(owner, type) == null) {
        draft.replace(owner, NoteKind.RESTRICTED.on(type), null);
      }
    }
  }

  private void derive(SourceRecord source, EditOperation.Derive operation) {
    var owner = source.owner();
    Derivation derivation;
    try {
      derivation = operation.deriver().apply(source).orElse(null);
    } catch (IllegalArgumentException e) {
      throw new EditRefused(owner, source.type(), String.valueOf(e.getMessage()));
    }
    if (derivation == null) {
      return;
    }
    var others = draft.types(owner).stream().filter(type -> !source.covers(type)).toList();
    var conflict = derivation.conflict(others);
    if (conflict.isPresent()) {
      throw new EditRefused(conflict.get());
    }
    for (int type : Derivation.types(source, Map.of())) {
      var data = derivation.rrsets().get(type);
      var error =
          data == null ? null : EditChecks.data(owner, type, data.ttlSeconds(), data.records());
      if (error != null) {
        throw new EditRefused(error);
      }
    }
    derivation.writeTo(draft);
    if (!operations().stream().allMatch(EditOperation.Derive.class::isInstance)) {
      // In a person's edit, only the source record reveals which of the changes are derived.
      draft.report(owner, source.type());
    }
  }
}
