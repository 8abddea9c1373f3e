package io.swarmdns.authority.state;

import io.swarmdns.authority.state.PlannedZone.Kind;
import io.swarmdns.authority.state.PlannedZone.Side;
import io.swarmdns.authority.state.PlannedZone.Versions;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayBuilder;
import io.swarmdns.zone.store.Proposal;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneBranch;
import io.swarmdns.zone.store.ZoneResult;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// All zones that one request changes, so that checks and guards judge the request as a whole. The
/// versions are independent of any proposal, and need no lock. Not thread-safe.
public final class PlannedZones implements AutoCloseable {
  private final GroupContents state;
  private final PlannedSteering steering;
  private final Map<ZoneId, PlannedZone> all = new LinkedHashMap<>();

  /// The zones of the request that another node judges.
  private final Set<ZoneId> foreign = new HashSet<>();

  private final List<ZoneVersion> held = new ArrayList<>();

  public PlannedZones(GroupContents state) {
    this.state = state;
    steering = new PlannedSteering(state);
  }

  /// Call this while the proposal is the newest one. An edit is later applied to the published
  /// version of its zone, because the memory of a proposed version can be freed at any time.
  public static PlannedZones of(GroupContents state, Proposal proposal) {
    var plan = new PlannedZones(state);
    var derived = proposal.derivedZones();
    for (var result : proposal.results()) {
      var id = result.zone();
      switch (result) {
        case ZoneResult.Edited edited ->
            plan.addProposed(
                id, derived.contains(id) ? Kind.INHERITED : Kind.CHANGED, edited.changes());
        case ZoneResult.Replaced replaced -> {
          var kind = replaced.predecessor() == null ? Kind.CREATED : Kind.CHANGED;
          state.store.inspect(proposal, id, (_, after) -> plan.addWhole(id, kind, after));
        }
        case ZoneResult.Removed _ -> plan.addWhole(id, Kind.DELETED, null);
      }
    }
    return plan;
  }

  private void addProposed(ZoneId id, Kind kind, List<RRsetChange> changes) {
    add(
        id,
        kind,
        Optional.of(changes),
        () ->
            stored(id)
                .map(before -> new Versions(before, branch(before, changes)))
                .orElse(Versions.UNAVAILABLE));
  }

  /// Adds an edit of a zone that this node holds, or the records of a new zone.
  ///
  /// @param changes without derived data

  public void addEdit(ZoneId id, Kind kind, List<RRsetChange> changes) {
    if (kind == Kind.CREATED) {
      add(
          id,
          kind,
          Optional.of(changes),
          () -> new Versions(null, own(ZoneBranch.ofNewZone(id, changes, state.hasher()))));
    } else {
      add(id, kind, Optional.of(changes), () -> edited(stored(id), changes));
    }
  }

  /// Adds an edit that another node judges.
  ///
  /// @param copier returns the stored zone with one reference, and is called only if necessary
  public void addForeignEdit(
      ZoneId id, Kind kind, List<RRsetChange> changes, Supplier<Optional<ZoneVersion>> copier) {
    foreign.add(id);
    if (kind == Kind.CREATED) {
      addEdit(id, kind, changes);
    } else {
      add(id, kind, Optional.of(changes), () -> edited(copier.get().map(this::adopt), changes));
    }
  }

  /// Takes over the reference to a zone that was copied from another node, and adds the derived
  /// data of its pools, which a copy lacks.
  public ZoneVersion adopt(ZoneVersion copy) {
    return steered(own(copy), Optional.empty());
  }

  private Versions edited(Optional<ZoneVersion> base, List<RRsetChange> changes) {
    return base.map(it -> new Versions(it, own(ZoneBranch.ofAuthored(it, changes, state.hasher()))))
        .orElse(Versions.UNAVAILABLE);
  }

  /// Adds a zone whose stored content is replaced.
  ///
  /// @param after null for a deleted zone
  private void addWhole(ZoneId id, Kind kind, @Nullable ZoneVersion after) {
    var next = after == null ? null : retain(after);
    add(
        id,
        kind,
        Optional.empty(),
        () -> new Versions(kind == Kind.CREATED ? null : stored(id).orElse(null), next));
  }

  /// Adds a zone with both of its versions. The caller keeps its references.
  public void addVersions(
      ZoneId id, Kind kind, @Nullable ZoneVersion before, @Nullable ZoneVersion after) {
    var versions =
        new Versions(before == null ? null : retain(before), after == null ? null : retain(after));
    add(id, kind, Optional.empty(), () -> versions);
  }

  /// Adds a committed edit. The old version is the current one without that edit.
  ///
  /// @param automatic the changes that the cluster has made since, newest first. Those that derive
  ///   data from the edit's source records are reverted too.
  public void addCommitted(
      Kind kind, ZoneVersion current, List<RRsetChange> changes, List<RRsetChange> automatic) {
    var after = retain(current);
    var sources =
        changes.stream()
            .filter(change -> RrType.isPseudo(change.type()))
            .map(RRsetChange::owner)
            .collect(Collectors.toSet());
    var inverse =
        Stream.concat(
                automatic.stream().filter(it -> sources.contains(it.owner())), changes.stream())
            .map(RRsetChange::inverted)
            .toList();
    add(
        after.id(),
        kind,
        Optional.of(changes),
        () -> new Versions(branch(after, withoutNewPlans(after, inverse)), after));
  }

  /// The history omits the derived notes of a new source record, such as its plan, which would
  /// otherwise decide the answers of the old version.
  private static List<RRsetChange> withoutNewPlans(ZoneVersion after, List<RRsetChange> inverse) {
    var complete = new ArrayList<RRsetChange>();
    for (var change : inverse) {
      if (RrType.isPseudo(change.type()) && change.after() == null) {
        after
            .notes()
            .at(change.owner())
            .forEach((type, data) -> {
              if (NoteKind.isDerived(type)) {
                complete.add(new RRsetChange(change.owner(), type, data, null));
              }
            });
      }
    }
    complete.addAll(inverse); // A later change of a note replaces an earlier one.
    return complete;
  }

  /// Returns the plan of a further edit, whose old versions are the results of this plan. The new
  /// plan also lists the earlier changes, because the stored zones may lack them. It must be closed
  /// before this plan.
  ///
  /// @param current the zone after this plan; must outlive the result
  /// @param changes without derived data
  public PlannedZones then(ZoneVersion current, List<RRsetChange> changes) {
    var next = new PlannedZones(state);
    next.foreign.addAll(foreign);
    for (var zone : all.values()) {
      var edit = zone.edit().or(() -> Optional.of(zone.changes()));
      var kind = zone.kind() == Kind.CREATED ? Kind.CHANGED : zone.kind();
      Supplier<Versions> unchanged =
          () ->
              zone.version(Side.AFTER).map(it -> new Versions(it, it)).orElse(Versions.UNAVAILABLE);
      next.all.put(zone.id(), new PlannedZone(zone.id(), kind, edit, unchanged, state.hasher()));
    }
    var edit =
        new ArrayList<>(next.find(current.id()).flatMap(PlannedZone::edit).orElse(List.of()));
    var results = new HashMap<UpdatedRRsets.Key, RRsetChange>();
    changes.forEach(
        change -> results.put(new UpdatedRRsets.Key(change.owner(), change.type()), change));
    edit.replaceAll(earlier -> {
      var later =
          results.getOrDefault(new UpdatedRRsets.Key(earlier.owner(), earlier.type()), earlier);
      return NoteKind.TIMED.has(earlier.type())
          ? earlier
          : new RRsetChange(earlier.owner(), earlier.type(), earlier.before(), later.after());
    });
    edit.addAll(changes);
    next.add(
        current.id(),
        Kind.CHANGED,
        Optional.of(edit),
        () -> next.edited(Optional.of(current), changes));
    return next;
  }

  /// Lets the overlays follow their planned base zones, as a proposal would. Reads the whole zones.
  public void addInheritance() {
    for (var base : zones()) {
      if (base.exists(Side.AFTER)) {
        for (var twin : state.clusterSettings().twins(base.id())) {
          inherit(base, twin);
        }
      }
    }
  }

  private void inherit(PlannedZone base, ZoneId id) {
    var planned = find(id);
    var own = planned.isPresent() ? planned.get().version(Side.AFTER) : stored(id);
    if (own.filter(ZoneVersion::isOverlay).isEmpty() || base.version(Side.AFTER).isEmpty()) {
      return;
    }
    var before = planned.isPresent() ? planned.get().version(Side.BEFORE) : own;
    var builder =
        new OverlayBuilder(base.version(Side.AFTER).orElseThrow(), own.get(), state.hasher());
    add(
        id,
        planned.map(PlannedZone::kind).orElse(Kind.INHERITED),
        planned.flatMap(PlannedZone::edit),
        () -> new Versions(before.orElse(null), own(builder.build(own.get().serial()))));
  }

  /// Adds an overlay that may or may not have followed its planned base zone yet. Reads the whole
  /// zones.
  public void addRebuiltOverlay(ZoneVersion overlay) {
    var base = find(ZoneId.of(overlay.origin())).orElseThrow();
    var kept = retain(overlay);
    Function<Side, ZoneVersion> rebuilt =
        side ->
            base.version(side)
                .map(it -> own(new OverlayBuilder(it, kept, state.hasher()).build(kept.serial())))
                .orElse(kept);
    add(
        overlay.id(),
        Kind.INHERITED,
        Optional.empty(),
        () -> new Versions(rebuilt.apply(Side.BEFORE), rebuilt.apply(Side.AFTER)));
  }

  private void add(
      ZoneId id, Kind kind, Optional<List<RRsetChange>> edit, Supplier<Versions> loader) {
    all.put(id, new PlannedZone(id, kind, edit, () -> steered(loader.get(), edit), state.hasher()));
  }

  private Versions steered(Versions versions, Optional<List<RRsetChange>> edit) {
    var after = versions.after();
    if (after == null || after.equals(versions.before())) {
      return versions;
    }
    return new Versions(versions.before(), steered(after, edit));
  }

  private ZoneVersion steered(ZoneVersion zone, Optional<List<RRsetChange>> edit) {
    var derived = steering.missing(zone, edit);
    return derived.isEmpty() ? zone : branch(zone, derived);
  }

  private Optional<ZoneVersion> stored(ZoneId id) {
    try (var zone = state.leaseInAnyGroup(id).orElse(null)) {
      return zone == null ? Optional.empty() : Optional.of(retain(zone.get()));
    }
  }

  private ZoneVersion branch(ZoneVersion base, List<RRsetChange> changes) {
    return own(ZoneBranch.of(base, changes, state.hasher()));
  }

  private ZoneVersion retain(ZoneVersion version) {
    version.retain();
    return own(version);
  }

  private ZoneVersion own(ZoneVersion version) {
    held.add(version);
    return version;
  }

  /// Returns the placement group that holds the zones that this node judges.
  public GroupContents state() {
    return state;
  }

  /// Returns the zones that this node judges.
  public List<PlannedZone> zones() {
    return all.values().stream().filter(zone -> !foreign.contains(zone.id())).toList();
  }

  /// Like [#zones], but includes the zones that another node judges.
  public Collection<PlannedZone> allZones() {
    return Collections.unmodifiableCollection(all.values());
  }

  /// Returns the overlays that change only because they follow the given zone.
  public List<ZoneId> overlaysFollowing(ZoneId base) {
    return state.clusterSettings().twins(base).stream()
        .filter(id -> find(id).filter(zone -> zone.kind() == Kind.INHERITED).isPresent())
        .toList();
  }

  public Optional<PlannedZone> find(ZoneId id) {
    return Optional.ofNullable(all.get(id));
  }

  public boolean isJudgedHere(ZoneId id) {
    return all.containsKey(id) && !foreign.contains(id);
  }

  /// Whether any zone of the cluster exists before or after the request.
  public boolean exists(ZoneId id, Side side) {
    var planned = all.get(id);
    return planned == null ? state.existsInAnyGroup(id) : planned.exists(side);
  }

  /// The settings do not know the privacy of a new zone yet.
  public boolean isPrivate(ZoneId id) {
    var planned = all.get(id);
    return planned != null && planned.kind() == Kind.CREATED
        ? planned.version(Side.AFTER).filter(ZoneVersion::isPrivate).isPresent()
        : state.clusterSettings().isPrivate(id);
  }

  @Override
  public void close() {
    held.reversed().forEach(ZoneVersion::release);
    held.clear();
    steering.clear();
  }
}
