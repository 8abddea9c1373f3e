package io.swarmdns.authority.state;

import io.swarmdns.authority.health.SteeringDeriver;
import io.swarmdns.authority.settings.SourcePlans;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.Derivation;
import io.swarmdns.zone.store.OwnerLookup;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.SteeredRRset;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Derives the data that the leader adds to new POOL and STEER records, so that the checks of a
/// preview know the hosts of the pools.
final class PlannedSteering {
  private final GroupContents state;

  /// Nothing else keeps the shared parts of these plans in memory while they are being read.
  private final List<Derivation> derivations = new ArrayList<>();

  PlannedSteering(GroupContents state) {
    this.state = state;
  }

  /// Returns no changes if the version already has the plans of its records.
  ///
  /// @param edit the changes that have led to the version; empty if they are unknown
  List<RRsetChange> missing(ZoneVersion zone, Optional<List<RRsetChange>> edit) {
    var changes = new ArrayList<RRsetChange>();
    var sources = sources(zone, edit).stream().filter(it -> lacksPlan(zone, it)).toList();
    if (sources.isEmpty()) {
      return changes;
    }
    var settings = state.clusterSettings();
    var plans = new SourcePlans(settings, zone);
    var deriver = new SteeringDeriver(state.verdicts(), settings, zone.steeringScopes());
    var lookup = new OwnerLookup(state.hasher());
    for (var source : sources) {
      Derivation derivation;
      try {
        derivation = deriver.derive(source, source.ttlSeconds(), List.of(), plans.of(source));
      } catch (IllegalArgumentException _) {
        continue; // The request is refused, or first creates the pool.
      }
      if (derivation.conflict(zone, lookup).isEmpty()) {
        derivations.add(derivation);
        changes.addAll(derivation.changesIn(zone, lookup));
      }
    }
    return changes;
  }

  /// Call this when the versions are released.
  void clear() {
    derivations.clear();
  }

  private static List<SourceRecord> sources(ZoneVersion zone, Optional<List<RRsetChange>> edit) {
    if (edit.isEmpty()) {
      return SourceRecord.in(zone);
    }
    return edit.get().stream()
        .filter(change -> RrType.isPseudo(change.type()) && change.after() != null)
        .flatMap(change -> SourceRecord.at(zone, change.owner()).stream())
        .toList();
  }

  private static boolean lacksPlan(ZoneVersion zone, SourceRecord source) {
    return SourcePlans.kind(source).isPresent()
        && SteeredRRset.at(zone, source.owner()).stream()
            .noneMatch(stored -> stored.plan().name().equals(source.name()));
  }
}
