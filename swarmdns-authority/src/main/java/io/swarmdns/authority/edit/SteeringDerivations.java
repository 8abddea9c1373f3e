package io.swarmdns.authority.edit;

import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.proto.Refused;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.EditOperation;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Derives the plan and the default RRset of a POOL, STEER or LUA record in the edit that writes
/// the record, so that the name is steered from that version on. Rejects records that name an
/// unknown pool or policy. Each instance handles one change of one zone.
final class SteeringDerivations {
  private final GroupContents state;
  private final ZoneEditRequest edit;
  private final SourcePlans plans;
  private final StoredPlans stored;

  SteeringDerivations(GroupContents state, ZoneEditRequest edit) {
    this.state = state;
    this.edit = edit;
    plans = new SourcePlans(state.clusterSettings(), edit.zone());
    stored = new StoredPlans(state, edit);
  }

  /// Checks the records of a whole zone, which already has its derived data.
  void checkWholeZone(EditSource source) throws ChangesetRefused {
    if (edit instanceof ZoneEditRequest.FullZone whole
        && (source instanceof EditSource.User || source instanceof EditSource.File)) {
      var error = plans.unknownNames(whole.version()).values().stream().findFirst();
      if (error.isPresent()) {
        throw new ChangesetRefused(Refused.Kind.INVALID, edit.zone(), error.get());
      }
    }
  }

  /// Returns the operations, followed by a derivation for each source record that they write.
  List<EditOperation> appendTo(List<EditOperation> operations) {
    var derivations =
        operations.stream()
            .filter(operation -> RrType.isPseudo(RestrictedSources.writtenType(operation)))
            .map(EditOperation::owner)
            .distinct()
            .map(owner -> new EditOperation.Derive(owner, this::derive));
    return Stream.concat(operations.stream(), derivations).toList();
  }

  private Optional<Derivation> derive(SourceRecord source) {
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
    var healthy = Verdict.healthy(state.verdicts(), before, wanted);
    return Optional.of(Derivation.steered(source, source.ttlSeconds(), wanted, healthy));
  }
}
