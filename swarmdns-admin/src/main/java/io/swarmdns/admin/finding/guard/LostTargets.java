package io.swarmdns.admin.finding.guard;

import io.swarmdns.admin.lookup.PlannedReferences;
import io.swarmdns.admin.lookup.StoredNames;
import io.swarmdns.admin.stats.RRsetReferences;
import io.swarmdns.authority.guard.AcmeRecords;
import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.guard.TargetStates;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.state.ZoneTargetLookup;
import io.swarmdns.authority.timed.TimedRRset;
import io.swarmdns.proto.NameReference;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.text.RecordTypes;
import java.util.LinkedHashSet;
import java.util.List;

/// Finds the records in all zones whose targets a request takes away. Blocks; not thread-safe.
public final class LostTargets {
  private final StoredNames stored;
  private final PlannedZones plan;

  public LostTargets(StoredNames stored, PlannedZones plan) {
    this.stored = stored;
    this.plan = plan;
  }

  /// Returns the served and the pending references that deleted RRsets leave without an answer.
  ///
  /// @param changes changes of a planned zone
  /// @param sinceMillis the references that already existed before this time are omitted
  public List<NameReference> of(ZoneId zone, List<RRsetChange> changes, long sinceMillis) {
    var deleted = changes.stream().filter(LostTargets::deletesRecords).toList();
    var after = plan.find(zone).flatMap(it -> it.version(Side.AFTER)).orElse(null);
    if (deleted.isEmpty() || after == null) {
      return List.of();
    }
    var planned = new PlannedReferences(stored, plan);
    var references =
        new RRsetReferences(
                stored.context(),
                request ->
                    planned.search(request.toBuilder().setAddedSinceMillis(sinceMillis).build()))
            .to(zone, deleted.stream().map(LostTargets::key).toList());
    var names = new ZoneTargetLookup(after, stored.context().state().hasher());
    var lost = new LinkedHashSet<NameReference>();
    for (var change : deleted) {
      for (var reference : references.getOrDefault(key(change), List.of())) {
        if (!isReplaced(change, reference, names)) {
          lost.add(reference);
        }
      }
    }
    return List.copyOf(lost);
  }

  private static boolean deletesRecords(RRsetChange change) {
    return change.after() == null
        && change.before() != null
        && (!NoteKind.isNote(change.type()) || RrType.isPseudo(change.type()));
  }

  private static RRsetKey key(RRsetChange change) {
    return RRsetKey.newBuilder()
        .setOwner(change.owner().toString())
        .setType(RecordTypes.name(change.type()))
        .build();
  }

  /// Whether other records answer the reference, or it needs no answer.
  private static boolean isReplaced(
      RRsetChange deletion, NameReference reference, ZoneTargetLookup names) {
    var owner = DomainName.parse(reference.getOwner());
    if (AcmeRecords.isChallengeName(owner)) {
      return true;
    }
    // A reference through a DNAME record has another name as its target.
    var target = DomainName.parse(reference.getTarget());
    var name =
        target.isAtOrBelow(Dependencies.answeredTree(deletion.owner())) ? target : deletion.owner();
    var match = names.match(name);
    int type = deletion.type();
    boolean isHost = TimedRRset.isHostType(type);
    return switch (TargetStates.of(names, name).getKind()) {
      case NXDOMAIN -> false;
      case CNAME, DELEGATED -> true;
      // The target of an alias such as `_dmarc` needs no addresses.
      case NO_ADDRESS ->
          isHost
              ? type == RrType.CNAME && ("." + name).contains("._")
              : !names.records(match.owner(), type).isEmpty();
      case ADDRESS, ALIAS, UNKNOWN, UNRECOGNIZED ->
          isHost
              || type == RrType.NS
              || type == RrType.DNAME
              || !names.records(match.owner(), type).isEmpty();
    };
  }
}
