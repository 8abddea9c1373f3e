package io.swarmdns.authority.state;

import io.swarmdns.authority.health.SteeringDeriver;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.RRsetChange;
import io.swarmdns.proto.RRsetChanges;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.steer.HealthCheck.Reach;
import io.swarmdns.zone.steer.SteeringPlan;
import io.swarmdns.zone.store.AutomaticPtrs;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.Derivations;
import io.swarmdns.zone.store.DerivedData;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Handles derived data in history records. An automatic record changes only derived data, for
/// example because a health check failed.
public final class AutomaticChanges {
  private AutomaticChanges() {}

  /// Whether the cluster raises the zone's serial on its own, to sign or to update derived data.
  public static boolean occurIn(GroupContents state, ZoneId id) {
    var zone = state.store.current().get(id);
    return state.isSignedHere(id)
        || zone != null
            && (!AutomaticPtrs.sources(zone.current()).isEmpty()
                || SourceRecord.anyIn(zone.current()));
  }

  /// Copies the derived data of the current zone into the content that is about to replace it, and
  /// derives the answers of its POOL, STEER and LUA records.
  ///
  /// @param text the new content; the caller's reference is exchanged for one to the result
  /// @param reach the reach of the source records that are new or changed
  public static ZoneVersion carryOver(
      GroupContents state, SubmitRequest request, ZoneVersion text, Reach reach) {
    try (var zone = state.store.lease(text.id()).orElse(null)) {
      var current = Optional.ofNullable(zone).map(Lease::get);
      var next =
          DerivedData.carryOver(
              text, current, reach, request.getFromBackup(), state.store.hasher());
      if (next.isSigned() && !state.isSignedHere(next.id())) {
        return next; // The cluster could not sign the derived records.
      }
      // A zone that has become a secondary zone has only the records of its primary server.
      // A restored zone has its own list of forward zones.
      if (current.isPresent()
          && state.primarySource(next.id()).isEmpty()
          && (!request.getFromBackup()
              || (AutomaticPtrs.sources(next).equals(AutomaticPtrs.sources(current.get()))
                  && AutomaticPtrs.network(next).equals(AutomaticPtrs.network(current.get()))))) {
        next = AutomaticPtrs.carryOver(next, current.get(), state.store.hasher());
      }
      return Derivations.apply(next, derive(state, next, current), state.store.hasher());
    }
  }

  /// Skips the records that cannot be resolved. Either the edit is rejected because of them, or
  /// they keep their stored plans and the leader's job reports them.
  private static List<Derivation> derive(
      GroupContents state, ZoneVersion next, Optional<ZoneVersion> current) {
    var plans = new SourcePlans(state.clusterSettings(), next);
    var deriver =
        new SteeringDeriver(state.verdicts(), state.clusterSettings(), next.steeringScopes());
    var derivations = new ArrayList<Derivation>();
    for (var source : SourceRecord.in(next)) {
      List<SteeringPlan> wanted;
      try {
        wanted = plans.of(source);
        plans.chargeQuota(current.orElse(next), source, wanted);
      } catch (IllegalArgumentException _) {
        continue;
      }
      if (!wanted.isEmpty()) {
        var stored = SteeredRRset.at(next, source.owner());
        derivations.add(deriver.derive(source, source.ttlSeconds(), stored, wanted));
      }
    }
    return derivations;
  }

  /// Returns the changes that a rollback must consider: the serial, and whatever a person changed.
  public static List<RRsetChange> authored(HistoryRecord record) {
    var changes = record.getChanges().getChangesList();
    if (record.getAutomatic()) {
      return changes.stream().filter(change -> change.getType() == RrType.SOA).toList();
    }
    return changes.stream()
            .anyMatch(change ->
                RrType.isPseudo(change.getType()) || change.getType() == AutomaticPtrs.MARK)
        ? ZoneMessages.message(DerivedData.authored(ZoneMessages.changes(changes))).getChangesList()
        : changes;
  }

  /// Omits plans, health and variant signatures, which IXFR does not need. Keeps only the former
  /// plans of POOL and STEER records, so that a rollback succeeds even if their pools are deleted.
  static RRsetChanges withoutDerivedNotes(RRsetChanges changes) {
    var all = changes.getChangesList();
    if (all.stream().noneMatch(change -> NoteKind.isDerived(change.getType()))) {
      return changes;
    }
    var steered =
        all.stream()
            .filter(change -> change.getType() == RrType.POOL || change.getType() == RrType.STEER)
            .filter(RRsetChange::hasBefore)
            .map(RRsetChange::getOwner)
            .collect(Collectors.toSet());
    var kept = RRsetChanges.newBuilder();
    for (var change : all) {
      if (!NoteKind.isDerived(change.getType())) {
        kept.addChanges(change);
      } else if (change.hasBefore()
          && (NoteKind.PLAN.has(change.getType())
              ? steered.contains(change.getOwner())
              : NoteKind.PLAN_PARTS.has(change.getType()) && !steered.isEmpty())) {
        kept.addChanges(change.toBuilder().clearAfter());
      }
    }
    return kept.build();
  }

  /// Returns a history in which each run of automatic records is replaced by its summary.
  public static List<HistoryRecord> abridgeAll(List<HistoryRecord> newestFirst) {
    var abridged = new ArrayList<HistoryRecord>();
    for (var record : newestFirst) {
      if (!record.getAutomatic()) {
        abridged.add(record);
      } else {
        boolean continues = !abridged.isEmpty() && abridged.getLast().getAutomatic();
        abridged.add(abridge(record, continues ? abridged.removeLast() : record));
      }
    }
    return abridged;
  }

  /// Summarizes consecutive automatic records in one small record. The summary keeps the history
  /// contiguous for rollbacks, but cannot serve an IXFR.
  static HistoryRecord abridge(HistoryRecord first, HistoryRecord last) {
    var soa =
        authored(last).getFirst().toBuilder().setBefore(authored(first).getFirst().getBefore());
    return last.toBuilder()
        .setAbridged(true)
        .setBefore(first.getBefore())
        .setChanges(RRsetChanges.newBuilder().addChanges(soa))
        .setComment("automatic changes, of which only the serials are kept")
        .build();
  }
}
