package io.swarmdns.zone.store;

import io.swarmdns.zone.limit.FloodedZones;
import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.select.Steering;
import io.swarmdns.zone.select.VariantIndex;
import io.swarmdns.zone.view.QueryGrant;
import io.swarmdns.zone.view.QueryGrants;
import io.swarmdns.zone.view.Views;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The combined zone table that queries are answered from. It contains the zones of all placement
/// groups that this node holds, and placeholders for the zones that only other nodes hold.
///
/// With a single table, one search finds the closest enclosing zone, whether that zone is local or
/// remote. The table shares its [Zone] objects with the stores, so a new version of a zone is
/// visible immediately. When a store replaces its own table, the combined table is replaced before
/// the store reports the change as complete. If there is only one store and no remote zone, that
/// store's table is used directly.
///
/// While a zone is being moved between placement groups, two stores can hold the zone. Queries are
/// then answered from the group that is currently recorded as the zone's placement ([#placeZones]),
/// and are relayed if this node has only the other copy, which receives no changes. Thread-safe.
public final class ServedZones {
  private static final ZoneId ROOT = ZoneId.of(DomainName.ROOT);

  private final ZoneStore first;
  private final Steering steering;
  private final FloodedZones floodedZones = new FloodedZones();

  // Lock order: this map first, then a store, then this object.
  private final Map<Integer, ZoneStore> stores = new HashMap<>();

  // The inputs of the combined table. Guarded by this object's lock.
  private Map<ZoneGroup, ZoneTable> tables = Map.of();
  private volatile boolean incomplete;

  /// Whether this node lacks placement group 0, which records the names of all zones.
  private volatile boolean namesUnknown;

  private Set<ZoneId> expected = Set.of();

  /// A remote placeholder for each zone in groups 1 and above, including zones that are also held
  /// locally.
  private final Map<ZoneId, Zone> placed = new HashMap<>();

  private final Map<Integer, ZoneGroup> groups = new HashMap<>();

  private volatile boolean silent;
  private volatile Freshness freshness = Freshness.CURRENT;

  private volatile OutdatedGroups outdated = OutdatedGroups.NONE;

  private volatile Set<ZoneId> restrictedZones = Set.of();
  private volatile Set<ZoneId> markedPrivate = Set.of();
  private volatile Views views = Views.NONE;
  private volatile QueryGrants queryGrants;

  /// The combined table, or null if queries are still answered directly from the table of the first
  /// store.
  private volatile @Nullable ZoneTable current;

  /// @param first the store for placement group 0
  public ServedZones(ZoneStore first) {
    this(first, first.publisher().steering());
  }

  /// @param first the store for placement group 0
  /// @param steering the node's inputs for traffic steering, which all stores then use
  public ServedZones(ZoneStore first, Steering steering) {
    this.first = first;
    this.steering = steering;
    queryGrants = new QueryGrants(first.hasher(), List.of());
    stores.put(0, first);
    synchronized (first) {
      first.publisher().steerBy(steering);
    }
  }

  public Steering steering() {
    return steering;
  }

  public FloodedZones floodedZones() {
    return floodedZones;
  }

  /// Returns whether a local zone has a steering rule that needs a geolocation database. Scans all
  /// zones.
  public boolean needsLocations() {
    return current().zones().stream()
        .flatMap(zone -> Stream.ofNullable(zone.held()))
        .flatMap(version -> Stream.ofNullable(version.steered()))
        .anyMatch(VariantIndex::needsLocations);
  }

  /// Returns the name hash function that all stores share.
  public NameHash hasher() {
    return first.hasher();
  }

  /// Returns the [Epochs] that all stores share to keep a zone version's memory valid while it is
  /// read.
  public Epochs epochs() {
    return first.epochs();
  }

  /// Returns the current table of all zones, with the same guarantees as [ZoneStore#current]. Zones
  /// that only other nodes hold have no version.
  public ZoneTable current() {
    var table = current;
    return table == null ? first.current() : table;
  }

  /// Leases the zone's current version, which stays valid until the lease is closed. Returns empty
  /// if this node does not hold the zone.
  public Optional<Lease<ZoneVersion>> lease(ZoneId id) {
    return epochs()
        .lease(() -> {
          var zone = current().get(id);
          return zone == null ? null : zone.held();
        });
  }

  /// Returns the value of the EDNS EXPIRE option for a local version. See
  /// [Zone#secondsUntilExpiry].
  public long secondsUntilExpiry(ZoneVersion version) {
    var zone = current().get(version.id());
    return zone == null ? 0 : zone.secondsUntilExpiry(version, System.currentTimeMillis());
  }

  /// Returns whether it is possible that a local zone has expired. If so, the caller must check
  /// [Zone#silentSeconds] for each zone that it uses. Call this method after [#current].
  public boolean isSilent() {
    return current == null ? first.mayHaveExpired() : silent;
  }

  /// Returns whether this node is starting, behind other nodes or current. Call this method before
  /// [#current], so that the table is at least as new as the result indicates.
  public Freshness freshness() {
    return freshness;
  }

  /// Records whether this node is starting, behind other nodes or current.
  public void freshness(Freshness now) {
    freshness = now;
  }

  /// Returns the placement groups whose local copy is older than an answer that this node has
  /// already relayed. For the zones of these groups, this node tries to relay queries before it
  /// answers them itself. Like [#freshness], this method must be called before [#current].
  public OutdatedGroups outdated() {
    return outdated;
  }

  /// Replaces the [#outdated] groups.
  public void markOutdated(Set<Integer> numbers) {
    outdated = new OutdatedGroups(numbers);
  }

  /// Returns the local and remote zones with restricted access, such as catalog zones. Queries for
  /// these zones are refused unless the client's permission has been checked.
  public Set<ZoneId> restrictedZones() {
    return restrictedZones;
  }

  /// Replaces the [#restrictedZones].
  public void restrictZones(Set<ZoneId> zones) {
    restrictedZones = Set.copyOf(zones);
  }

  /// Sets the zones that the cluster's settings list as private, whether they are local or remote.
  public void markPrivate(Set<ZoneId> zones) {
    markedPrivate = Set.copyOf(zones);
  }

  Set<ZoneId> markedPrivate() {
    return markedPrivate;
  }

  public Views views() {
    return views;
  }

  public void setViews(Views next) {
    views = next;
  }

  public QueryGrants queryGrants() {
    return queryGrants;
  }

  /// Replaces the grants for private zones. Initially, nobody has a grant.
  public void setQueryGrants(List<QueryGrant> grants) {
    queryGrants = new QueryGrants(hasher(), grants);
  }

  /// Returns whether the table has an entry for every zone of the cluster.
  public boolean knowsAllZones() {
    return !incomplete && !namesUnknown;
  }

  /// Returns whether a zone is private according to the settings or to its local copy.
  public boolean isPrivate(ZoneId id) {
    var zone = current().get(id);
    var version = zone == null ? null : zone.held();
    return version != null && version.isPrivate() || markedPrivate.contains(id);
  }

  /// Starts serving the zones of a placement group from the given store.
  ///
  /// @param store a store that uses this object's [#hasher] and [#epochs] and has not been added to
  ///   another `ServedZones`
  public void add(int group, ZoneStore store) {
    if (group < 0 || store.epochs() != epochs() || store.hasher() != hasher()) {
      throw new IllegalArgumentException(
          "cannot add placement group "
              + group
              + ": the number is negative, or its store does not share"
              + " the name hash and epochs of the other stores");
    }
    synchronized (stores) {
      if (stores.containsKey(group)) {
        throw new IllegalStateException("placement group " + group + " has already been added");
      }
      joinFirst();
      store.join(this, group);
      stores.put(group, store);
      namesUnknown(!stores.containsKey(0));
    }
  }

  /// Stops serving a placement group locally, so that its zones are treated as remote. If group 0
  /// is removed, this node no longer knows which zones exist, so any name outside the known zones
  /// is also treated as remote. The store is not modified, and its owner may empty it afterwards.
  /// Does nothing if the group is not being served.
  public void remove(int group) {
    synchronized (stores) {
      joinFirst();
      var store = stores.remove(group);
      if (store != null) {
        namesUnknown(!stores.containsKey(0));
        store.leave(this);
      }
    }
  }

  private synchronized void namesUnknown(boolean unknown) {
    if (unknown != namesUnknown) {
      namesUnknown = unknown;
      switchTo(tables, List.of(ROOT));
    }
  }

  /// Records the placement groups of zones.
  ///
  /// @param changed the new group of each zone whose placement has changed; deleted zones map to 0
  public void placeZones(Map<ZoneId, Integer> changed) {
    joinFirst();
    synchronized (this) {
      changed.forEach((id, group) -> {
        if (group == 0) {
          placed.remove(id);
        } else {
          placed.put(id, new Zone(hasher(), id, groups.computeIfAbsent(group, ZoneGroup::new)));
        }
      });
      switchTo(tables, changed.keySet());
    }
  }

  /// Sets whether this node's list of zones might be incomplete. If so, a name outside all known
  /// zones is treated as part of a remote zone in group 0.
  public void incomplete(boolean incomplete) {
    joinFirst();
    synchronized (this) {
      this.incomplete = incomplete;
      switchTo(tables, List.of(ROOT));
    }
  }

  /// Sets the zones of group 0 that this node is about to load. Each is treated as remote until it
  /// is loaded, so that its queries are not answered from a parent zone.
  public void expectZones(Set<ZoneId> zones) {
    joinFirst();
    synchronized (this) {
      var changed = new HashSet<>(expected);
      changed.addAll(zones);
      expected = Set.copyOf(zones);
      switchTo(tables, changed);
    }
  }

  private void joinFirst() {
    if (current == null) {
      first.join(this, 0);
    }
  }

  /// Makes a store's new table visible to queries. Only a store calls this method, while holding
  /// its own lock. If an `OutOfMemoryError` is thrown, the previous table stays in use.
  ///
  /// @param changed the zones that differ from the store's previous table
  synchronized void show(ZoneGroup group, ZoneTable table, Collection<ZoneId> changed) {
    var next = new LinkedHashMap<>(tables);
    next.put(group, table);
    switchTo(next, changed);
  }

  /// Removes a group's zones from the combined table, undoing [#show].
  synchronized void hide(ZoneGroup group) {
    var next = new LinkedHashMap<>(tables);
    var hidden = Objects.requireNonNull(next.remove(group));
    switchTo(next, ids(hidden));
  }

  static List<ZoneId> ids(ZoneTable table) {
    return table.zones().stream().map(Zone::id).toList();
  }

  /// Recomputes [#isSilent]. Called when a store's [ZoneStore#silentSeconds] or its set of expired
  /// zones changes.
  synchronized void updateSilence() {
    silent = tables.keySet().stream().anyMatch(ZoneGroup::mayHaveExpired);
  }

  /// Builds and publishes the combined table for the given store tables.
  ///
  /// @param changed the zone names whose entries in the combined table must be recomputed
  private void switchTo(Map<ZoneGroup, ZoneTable> nextTables, Collection<ZoneId> changed) {
    var next = nextTable(nextTables, changed);
    tables = nextTables;
    updateSilence();
    current = next;
  }

  private ZoneTable nextTable(Map<ZoneGroup, ZoneTable> nextTables, Collection<ZoneId> changed) {
    boolean allHere = placed.isEmpty() && expected.isEmpty() && knowsAllZones();
    if (nextTables.size() == 1 && allHere) {
      return nextTables.values().iterator().next();
    }
    var added = new ArrayList<Zone>();
    var removed = new ArrayList<ZoneId>();
    for (var id : changed) {
      var zone = find(id, nextTables);
      if (zone == null) {
        removed.add(id);
      } else {
        added.add(zone);
      }
    }
    var before = current;
    return (before == null ? new ZoneTable(hasher()) : before).with(added, removed);
  }

  /// Returns the local zone or remote placeholder to use for this zone, or null if there is none.
  private @Nullable Zone find(ZoneId id, Map<ZoneGroup, ZoneTable> among) {
    var elsewhere = placed.get(id);
    int group = elsewhere == null ? 0 : elsewhere.group();
    Zone found = null;
    for (var table : among.values()) {
      var held = table.get(id);
      if (held != null && (found == null || held.group() == group)) {
        found = held;
      }
    }
    if (found != null && (elsewhere == null || found.group() == group)) {
      return found;
    }
    // A placeholder for the root zone catches all names outside the known zones.
    boolean unknown = !knowsAllZones() && id.equals(ROOT);
    return elsewhere == null && (unknown || expected.contains(id))
        ? new Zone(hasher(), id, new ZoneGroup(0))
        : elsewhere;
  }
}
