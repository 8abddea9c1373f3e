package io.swarmdns.zone.store;

import io.swarmdns.zone.memory.Epochs;
import io.swarmdns.zone.memory.Lease;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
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
import org.jspecify.annotations.Nullable;

/// What queries are answered from: the zones of the placement groups that this node holds, and the
/// names of those that only other nodes hold.
///
/// All of them are in one table, so that one search finds the closest enclosing zone, wherever it
/// is. The table has the stores' own [Zone]s: a new version of one zone is in it at once. There is
/// another one where a store has another one, before the store says that the change is done. While
/// there is one store and nothing elsewhere, that store's table is used as it is.
///
/// A zone that two stores hold for a moment, because it is being moved, is taken from the group
/// that it is placed in. Thread-safe.
public final class ServedZones {
  private final ZoneStore first;

  // Locks are taken in this order: this map's, a store's, this object's.
  private final Map<Integer, ZoneStore> stores = new HashMap<>();

  // Under this object's lock: what the table is made from.
  private Map<ZoneGroup, ZoneTable> tables = Map.of();
  private boolean incomplete;

  /// Whether group 0 is not here, which tells what zones there are.
  private boolean namesUnknown;

  private Set<DomainName> expected = Set.of();

  /// The zones of groups 1 and above, as if all of them were elsewhere.
  private final Map<DomainName, Zone> placed = new HashMap<>();

  private final Map<Integer, ZoneGroup> groups = new HashMap<>();

  private volatile boolean silent;
  private volatile Freshness freshness = Freshness.CURRENT;

  private volatile OutdatedGroups outdated = OutdatedGroups.NONE;

  private volatile Set<DomainName> restricted = Set.of();

  /// Null until there was anything but the one store.
  private volatile @Nullable ZoneTable current;

  /// @param first the zones of group 0
  public ServedZones(ZoneStore first) {
    this.first = first;
    stores.put(0, first);
  }

  /// What names are hashed with, in all stores.
  public NameHash hasher() {
    return first.hasher();
  }

  /// Guards readers of versions against the freeing of their memory, in all stores.
  public Epochs epochs() {
    return first.epochs();
  }

  /// The zones as they are now, as [ZoneStore#current] has them; those that only other nodes hold
  /// have no version.
  public ZoneTable current() {
    var table = current;
    return table == null ? first.current() : table;
  }

  /// The zone's current version, kept until the lease is closed; empty when it is not here.
  public Optional<Lease<ZoneVersion>> lease(DomainName origin) {
    return epochs()
        .lease(() -> {
          var zone = current().get(origin);
          return zone == null ? null : zone.held();
        });
  }

  /// Whether there may be zones here that have expired: [Zone#silentSeconds] tells of each. To be
  /// asked after the table was taken.
  public boolean isSilent() {
    return current == null ? first.mayHaveExpired() : silent;
  }

  /// How what is here stands against what other nodes have. To be asked before the table is taken:
  /// it has the zones then that this speaks of.
  public Freshness freshness() {
    return freshness;
  }

  /// Says how what is here stands against what other nodes have.
  public void freshness(Freshness now) {
    freshness = now;
  }

  /// The placement groups for which other nodes are queried first, because the local copy is older
  /// than an answer that was relayed. To be read before the table, as [#freshness] is.
  public OutdatedGroups outdated() {
    return outdated;
  }

  /// Replaces the [#outdated] groups.
  public void markOutdated(Set<Integer> numbers) {
    outdated = new OutdatedGroups(numbers);
  }

  /// Zones whose content is not for everybody, wherever they are: queries for them are refused
  /// unless somebody has looked who asks.
  public Set<DomainName> restricted() {
    return restricted;
  }

  /// Says which these are.
  public void restrict(Set<DomainName> origins) {
    restricted = Set.copyOf(origins);
  }

  /// This node answers for the group from now on.
  ///
  /// @param store made with this object's [#hasher] and [#epochs]; none that was added elsewhere
  public void add(int group, ZoneStore store) {
    if (group < 0 || store.epochs() != epochs() || store.hasher() != hasher()) {
      throw new IllegalArgumentException("group " + group + ": not a store beside the others");
    }
    synchronized (stores) {
      if (stores.containsKey(group)) {
        throw new IllegalStateException("group " + group + " is here already");
      }
      joinFirst();
      store.join(this, group);
      stores.put(group, store);
      namesUnknown(!stores.containsKey(0));
    }
  }

  /// This node does not answer for the group any more, or not yet: its zones are elsewhere. Without
  /// group 0 every name may be a zone. The store is left as it is, and its owner may empty it now.
  /// Does nothing when the group is not here.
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
      switchTo(tables, List.of(DomainName.ROOT));
    }
  }

  /// Says where zones are placed.
  ///
  /// @param changed those of which that is news: their group; 0 also for those that are no more
  public void placed(Map<DomainName, Integer> changed) {
    joinFirst();
    synchronized (this) {
      changed.forEach((origin, group) -> {
        if (group == 0) {
          placed.remove(origin);
        } else {
          placed.put(
              origin, new Zone(hasher(), origin, groups.computeIfAbsent(group, ZoneGroup::new)));
        }
      });
      switchTo(tables, changed.keySet());
    }
  }

  /// Says whether this node may have yet to learn of zones: then a name that no zone encloses is
  /// taken for one that group 0 has elsewhere.
  public void incomplete(boolean incomplete) {
    joinFirst();
    synchronized (this) {
      this.incomplete = incomplete;
      switchTo(tables, List.of(DomainName.ROOT));
    }
  }

  /// Says which zones of group 0 this node is about to have: until one is here it is taken for one
  /// that only other nodes hold, so that no zone above it answers in its place.
  public void expect(Set<DomainName> origins) {
    joinFirst();
    synchronized (this) {
      var changed = new HashSet<>(expected);
      changed.addAll(origins);
      expected = Set.copyOf(origins);
      switchTo(tables, changed);
    }
  }

  private void joinFirst() {
    if (current == null) {
      first.join(this, 0);
    }
  }

  /// Shows a store's next table to queries. Only stores call this, with their lock held; when it
  /// throws, because memory has run out, nothing has changed.
  ///
  /// @param changed the names that make the difference to the store's last table
  synchronized void show(ZoneGroup group, ZoneTable table, Collection<DomainName> changed) {
    var next = new LinkedHashMap<>(tables);
    next.put(group, table);
    switchTo(next, changed);
  }

  /// Takes back what [#show] has shown of a group.
  synchronized void hide(ZoneGroup group) {
    var next = new LinkedHashMap<>(tables);
    var hidden = Objects.requireNonNull(next.remove(group));
    switchTo(next, names(hidden));
  }

  static List<DomainName> names(ZoneTable table) {
    return table.zones().stream().map(Zone::origin).toList();
  }

  /// A store has another [ZoneStore#silentSeconds].
  synchronized void updateSilence() {
    silent = tables.keySet().stream().anyMatch(ZoneGroup::mayHaveExpired);
  }

  /// @param changed the names for which another zone may have to answer now
  private void switchTo(Map<ZoneGroup, ZoneTable> nextTables, Collection<DomainName> changed) {
    var next = nextTable(nextTables, changed);
    tables = nextTables;
    updateSilence();
    current = next;
  }

  private ZoneTable nextTable(
      Map<ZoneGroup, ZoneTable> nextTables, Collection<DomainName> changed) {
    boolean allHere = placed.isEmpty() && expected.isEmpty() && !incomplete && !namesUnknown;
    if (nextTables.size() == 1 && allHere) {
      return nextTables.values().iterator().next();
    }
    var added = new ArrayList<Zone>();
    var removed = new ArrayList<DomainName>();
    for (var origin : changed) {
      var zone = find(origin, nextTables);
      if (zone == null) {
        removed.add(origin);
      } else {
        added.add(zone);
      }
    }
    var before = current;
    return (before == null ? new ZoneTable(hasher()) : before).with(added, removed);
  }

  /// The zone of this name that answers; null when there is none.
  private @Nullable Zone find(DomainName origin, Map<ZoneGroup, ZoneTable> among) {
    var elsewhere = placed.get(origin);
    int group = elsewhere == null ? 0 : elsewhere.group();
    Zone found = null;
    for (var table : among.values()) {
      var held = table.get(origin);
      if (held != null && (found == null || held.group() == group)) {
        found = held;
      }
    }
    if (found != null) {
      return found;
    }
    // The root encloses what nothing else does.
    boolean unknown = (incomplete || namesUnknown) && origin.equals(DomainName.ROOT);
    return elsewhere == null && (unknown || expected.contains(origin))
        ? new Zone(hasher(), origin, new ZoneGroup(0))
        : elsewhere;
  }
}
