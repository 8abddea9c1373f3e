package io.swarmdns.admin.lookup;

import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.guard.RecordTarget;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.authority.state.PlannedZone;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZones;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.proto.NameLookup;
import io.swarmdns.proto.NameLookupReply;
import io.swarmdns.proto.NameReference;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.SourceRecord;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.text.RecordTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The references as they are after a request: the stored ones, without those that the request
/// removes, and with those that it adds. Not thread-safe.
public final class PlannedReferences {
  private final StoredNames stored;
  private final PlannedZones plan;
  private final Set<NameReference> removed = new HashSet<>();

  /// The IDs of the timed changes that the request advances or ends, by zone.
  private final Map<ZoneId, Set<String>> timedChanges = new HashMap<>();

  /// The delegations that the request adds.
  private final Set<Place> cuts = new HashSet<>();

  /// The changed source records of the zones that another node judges. Their hosts are unknown.
  private final Set<Place> foreignSources = new HashSet<>();

  private final NavigableMap<DomainName, List<NameReference>> addedByTarget = new TreeMap<>();

  private record Place(String zone, DomainName owner) {}

  public PlannedReferences(StoredNames stored, PlannedZones plan) {
    this.stored = stored;
    this.plan = plan;
    for (var zone : plan.allZones()) {
      addTimedChanges(zone);
      usageZone(zone).ifPresent(id -> zone.changes().forEach(change -> add(zone, id, change)));
    }
  }

  /// A plan can consist of several steps. The pending references that its last step leaves alone
  /// may be missing from the stored zone.
  private void addTimedChanges(PlannedZone zone) {
    var ids = TimedNotes.changedIds(zone.edit().orElse(List.of()));
    timedChanges.put(zone.id(), ids);
    if (!ids.isEmpty()) {
      var before = Set.copyOf(pending(zone, Side.BEFORE));
      pending(zone, Side.AFTER).stream()
          .filter(it -> ids.contains(it.changeId()) && before.contains(it))
          .forEach(it -> add(it.message(zone.id()).build()));
    }
  }

  private static List<PendingReference> pending(PlannedZone zone, Side side) {
    return zone.version(side)
        .map(version -> PendingReference.in(version.notes()))
        .orElse(List.of());
  }

  private void add(NameReference reference) {
    addedByTarget
        .computeIfAbsent(DomainName.parse(reference.getTarget()), _ -> new ArrayList<>())
        .add(reference);
  }

  /// The use of a new zone's records has so far been counted in the zone that it takes them from.
  /// Without such a zone, they have no use yet.
  private Optional<ZoneId> usageZone(PlannedZone zone) {
    var id = zone.id();
    return zone.exists(Side.BEFORE)
        ? Optional.of(id)
        : ViewSettings.views(stored.context().clusterSettings())
            .closest(id.view(), id.origin(), other -> plan.exists(other, Side.BEFORE));
  }

  private void add(PlannedZone zone, ZoneId usageZone, RRsetChange change) {
    var place = new Place(zone.id().toString(), change.owner());
    if (change.type() == RrType.NS && change.before() == null && zone.exists(Side.BEFORE)) {
      cuts.add(place);
    } else if (RrType.isPseudo(change.type()) && !plan.isJudgedHere(zone.id())) {
      foreignSources.add(place);
    }
    var before = references(zone, usageZone, change, Side.BEFORE);
    var after = references(zone, usageZone, change, Side.AFTER);
    before.stream().filter(each -> !after.contains(each)).map(this::key).forEach(removed::add);
    after.stream().filter(each -> !before.contains(each)).forEach(this::add);
  }

  private Set<NameReference> references(
      PlannedZone zone, ZoneId usageZone, RRsetChange change, Side side) {
    var data = side == Side.BEFORE ? change.before() : change.after();
    var records = new ArrayList<>(Dependencies.of(change, data));
    if (data != null && RrType.isPseudo(change.type()) && plan.isJudgedHere(zone.id())) {
      zone.version(side)
          .ifPresent(version ->
              SourceRecord.at(version, change.owner())
                  .ifPresent(source -> records.addAll(RecordTarget.ofSource(version, source))));
    }
    var references = new HashSet<NameReference>();
    records.forEach(record -> references.add(ReferenceSearch.reference(usageZone, record).build()));
    return references;
  }

  /// A source record and the CNAME record that is derived from it are the same reference.
  private NameReference key(NameReference reference) {

    return reference.toBuilder()
        .setType(isSource(reference) ? "CNAME" : reference.getType())
        .clearRdata()
        .clearInherited()
        .build();
  }

  /// Also matches the copies that overlays inherit. An equal reference may be added elsewhere, for
  /// example in a new child zone.
  public boolean isRemoved(NameReference reference) {
    var zone = ZoneId.parse(reference.getZone());
    if (!reference.getTimedChange().isEmpty()) {
      return timedChanges.getOrDefault(zone, Set.of()).contains(reference.getTimedChange())
          || plan.find(zone).filter(it -> !it.exists(Side.AFTER)).isPresent();
    }
    var base = ZoneId.of(zone.origin()).toString();
    return removed.contains(key(reference))
        || (reference.getInherited()
            && removed.contains(key(reference.toBuilder().setZone(base).build())));
  }

  /// Like [StoredNames#search]. The added references appear in the reply of group 0.
  public Optional<NameLookupReply> search(NameLookup request) {
    return stored.search(request).map(found -> withChanges(request, found));
  }

  private NameLookupReply withChanges(NameLookup request, NameLookupReply found) {
    var references = new ArrayList<>(found.getReferencesList());
    references.removeIf(it -> isRemoved(it) || (request.getForCheck() && isOutdated(it)));

    if (request.getGroup() == 0 && !request.getForCheck()) {
      var zone = ZoneId.parse(request.getOrigin());
      added(request).stream()
          .filter(each -> stored.seesAnswersOf(ZoneId.parse(each.getZone()), zone))
          .filter(each -> !isEarlier(each, request.getAddedSinceMillis()))
          .forEach(references::add);
    }
    return found.toBuilder().clearReferences().addAllReferences(references).build();
  }

  private boolean isEarlier(NameReference added, long sinceMillis) {
    var zone = ZoneId.parse(added.getZone());
    var rrset =
        new UpdatedRRsets.Key(
            DomainName.parse(added.getOwner()), RecordTypes.parse(added.getType()).orElseThrow());
    return sinceMillis != 0
        && new EarlierReferences(plan.state(), zone, sinceMillis)
            .followedBy(plan.find(zone).flatMap(PlannedZone::edit).orElse(List.of()))
            .isRestoredBy(rrset, DomainName.parse(added.getTarget()));
  }

  /// Whether the request occludes the record, or leaves its check to another node.
  private boolean isOutdated(NameReference reference) {
    var owner = DomainName.parse(reference.getOwner());
    if (isSource(reference) && foreignSources.contains(new Place(reference.getZone(), owner))) {
      return true;
    }
    return !cuts.isEmpty()
        && owner
            .upwards()
            .skip(reference.getType().equals("NS") ? 1 : 0)
            .anyMatch(name -> cuts.contains(new Place(reference.getZone(), name)));
  }

  private static boolean isSource(NameReference reference) {
    return RrType.isPseudo(RecordTypes.parse(reference.getType()).orElseThrow());
  }

  private List<NameReference> added(NameLookup request) {
    var found = new ArrayList<NameReference>();
    for (var name : request.getReferencedList()) {
      found.addAll(addedByTarget.getOrDefault(DomainName.parse(name), List.of()));
    }
    for (var tree : request.getReferencedTreesList()) {
      var top = DomainName.parse(tree);
      addedByTarget.tailMap(top, true).entrySet().stream()
          .takeWhile(each -> each.getKey().isAtOrBelow(top))
          .forEach(each -> found.addAll(each.getValue()));
    }
    return found;
  }
}
