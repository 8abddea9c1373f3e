package io.swarmdns.authority.edit;

import io.swarmdns.authority.health.SteeringDeriver;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetData;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneNotes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Derives the plan and the default RRset of a POOL, STEER or LUA record in the edit that writes
/// the record, so that the name is steered from that version on. Rejects records that name an
/// unknown pool or policy. Each instance handles one change of one zone.
final class SteeringDerivations {
  private final GroupContents state;
  private final ZoneEditRequest edit;

  private final StoredPlans stored;

  SteeringDerivations(GroupContents state, ZoneEditRequest edit) {
    this.state = state;
    this.edit = edit;

    stored = new StoredPlans(state, edit);
  }

  /// Checks the records of a whole zone, which already has its derived data.
  void checkWholeZone(EditSource source) throws ChangesetRefused {
    if (edit instanceof ZoneEditRequest.FullZone whole
        && (source instanceof EditSource.User || source instanceof EditSource.File)) {
      var error =
          new SourcePlans(state.clusterSettings(), whole.version())
              .unknownNames(whole.version()).values().stream().findFirst();
      if (error.isPresent()) {
        throw new ChangesetRefused(Refused.Kind.INVALID, edit.zone(), error.get());
      }
    }
  }

  /// Returns the operations, followed by a derivation for each source record that they write.
  List<EditOperation> appendTo(List<EditOperation> operations) {
    var owners =
        operations.stream()
            .filter(operation -> RrType.isPseudo(RestrictedSources.writtenType(operation)))
            .map(EditOperation::owner)
            .distinct()
            .toList();
    if (owners.isEmpty()) {
      return operations;
    }
    try (var current = state.lease(edit.zone()).orElse(null)) {
      var zones =
          current == null ? List.of(edit.zone().toString()) : current.get().steeringScopes();
      var plans =
          new SourcePlans(
              state.clusterSettings(),
              zones,
              withScripts(current == null ? ZoneNotes.NONE : current.get().notes(), operations));
      var deriver = new SteeringDeriver(state.verdicts(), state.clusterSettings(), zones);
      return Stream.concat(
              operations.stream(),
              owners.stream()
                  .map(owner ->
                      new EditOperation.Derive(owner, source -> derive(source, plans, deriver))))
          .toList();
    }
  }

  /// A LUA record can include another one that the same edit writes.
  private static ZoneNotes withScripts(ZoneNotes committed, List<EditOperation> operations) {
    var notes = committed;
    for (var operation : operations) {
      notes =
          switch (operation) {
            case EditOperation.SetRRset set when isOfScript(set.type()) ->
                notes.with(set.owner(), set.type(), new RRsetData(0, set.records()));
            case EditOperation.AddRecords add
                when isOfScript(add.type()) && !committed.at(add.owner()).containsKey(add.type()) ->
                notes.with(add.owner(), add.type(), new RRsetData(0, add.records()));
            case EditOperation.DeleteRRset delete when isOfScript(delete.type()) ->
                notes.with(delete.owner(), delete.type(), null);
            default -> notes;
          };
    }
    return notes;
  }

  private static boolean isOfScript(int type) {
    return NoteKind.recordType(type) == RrType.LUA;
  }

  private Optional<Derivation> derive(
      SourceRecord source, SourcePlans plans, SteeringDeriver deriver) {
    var wanted = stored.resolve(plans, source);
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    List<SteeredRRset> before = List.of();
    try (var current = state.lease(edit.zone()).orElse(null)) {
      if (current != null) {
        before = SteeredRRset.at(current.get(), source.owner());
        plans.chargeQuota(current.get(), source, wanted);
      }
    }
    return Optional.of(deriver.derive(source, source.ttlSeconds(), before, wanted));
  }
}
