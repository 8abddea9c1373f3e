package io.swarmdns.admin.lookup;

import io.swarmdns.authority.guard.Dependencies;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneVersion;
import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the zones of a store that refer to a name, so that the preview of many zones does not read
/// all zones for each of them. For large zones, it also finds the records. The index is built on
/// first use, and is dropped if memory is short. Thread-safe.
final class ReferenceIndex {
  /// Larger zones are not searched, because a preview would take too long.
  static final int RECORDS_MAX = 200_000;

  /// Reading a zone of this size takes about as long as a commit.
  private static final int SCANNED_RECORDS_MAX = 500;

  final ZoneStore store;
  final GroupContents state;
  private final Set<ZoneId> replaced = ConcurrentHashMap.newKeySet();
  private final Set<ZoneId> changed = ConcurrentHashMap.newKeySet();
  private SoftReference<@Nullable Tables> cached = new SoftReference<>(null);

  /// @param byTarget covers only the targets outside each zone
  /// @param byZone the outside targets of each small zone
  private record Tables(
      NavigableMap<DomainName, Set<ZoneId>> byTarget,
      Map<ZoneId, List<DomainName>> byZone,
      Map<ZoneId, ZoneReferences> large,
      Set<ZoneId> tooLarge) {}

  ReferenceIndex(GroupContents state) {
    this.state = state;
    store = state.store;
    store.addListener((zone, before, after) -> {
      if (before == null || after == null || !before.imageKey().equals(after.imageKey())) {
        replaced.add(zone);
      }
      changed.add(zone);
    });
  }

  /// Returns up to `limit` selected zones for each of the names, and for each name in the trees.
  synchronized Map<DomainName, List<ZoneId>> referrers(
      Set<DomainName> names, Set<DomainName> trees, Predicate<ZoneId> isSelected, int limit) {
    var byTarget = currentTables().byTarget();
    var targets = new HashSet<>(names);
    trees.forEach(top ->
        byTarget.tailMap(top, true).keySet().stream()
            .takeWhile(name -> name.isAtOrBelow(top))
            .forEach(targets::add));
    var found = new HashMap<DomainName, List<ZoneId>>();
    targets.forEach(name ->
        found.put(
            name,
            byTarget.getOrDefault(name, Set.of()).stream()
                .filter(isSelected)
                .limit(limit)
                .toList()));
    return found;
  }

  /// Returns a selected zone that is too large to be indexed.
  synchronized Optional<ZoneId> tooLarge(Predicate<ZoneId> isSelected) {
    return currentTables().tooLarge().stream().filter(isSelected).findFirst();
  }

  /// Returns the names in a large zone that refer to one of the names, or to a name in the trees.
  /// Returns empty for a small zone, which the caller reads completely.
  synchronized Optional<List<DomainName>> owners(
      ZoneId zone, Set<DomainName> names, Set<DomainName> trees, ToIntFunction<DomainName> limit) {
    return Optional.ofNullable(currentTables().large().get(zone))
        .map(references ->
            Stream.concat(
                    names.stream()
                        .flatMap(name -> references.owners(name).limit(limit.applyAsInt(name))),
                    trees.stream().flatMap(references::ownersInTree))
                .distinct()
                .toList());
  }

  private Tables currentTables() {
    var tables = cached.get();
    if (tables == null) {
      tables = new Tables(new TreeMap<>(), new HashMap<>(), new HashMap<>(), new HashSet<>());
      cached = new SoftReference<>(tables);
      store.current().zones().forEach(zone -> changed.add(zone.id()));
    }
    for (var zone : List.copyOf(changed)) {
      changed.remove(zone);
      update(tables, zone);
    }
    return tables;
  }

  private void update(Tables tables, ZoneId id) {
    var known = replaced.remove(id) ? null : tables.large().get(id);
    try (var lease = store.lease(id).orElse(null)) {
      var zone = lease == null ? null : lease.get();
      boolean isIndexed = zone != null && zone.recordCount() <= RECORDS_MAX;
      if (zone != null && isIndexed && known != null && applyHistory(tables, zone, known)) {
        return;
      }
      remove(tables, id);
      if (zone != null && isIndexed) {
        add(tables, zone);
      } else if (zone != null) {
        tables.tooLarge().add(id);
      }
    }
  }

  /// Returns false if the history lacks a change.
  private boolean applyHistory(Tables tables, ZoneVersion zone, ZoneReferences references) {
    Optional<List<RRsetChange>> changes;
    try {
      changes =
          references.serial() == zone.serial()
              ? Optional.of(List.of())
              : state.changesBetween(zone.id(), references.serial(), zone.serial());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
    if (changes.isEmpty()) {
      return false;
    }
    var owners = changes.get().stream().map(RRsetChange::owner).toList();
    for (var target : references.update(zone, new Dependencies(zone, store.hasher()), owners)) {
      if (references.owners(target).findAny().isPresent()) {
        addReferrer(tables, zone.id(), target);
      } else {
        removeReferrer(tables, zone.id(), target);
      }
    }
    return true;
  }

  private void add(Tables tables, ZoneVersion zone) {
    var records = new Dependencies(zone, store.hasher());
    if (zone.recordCount() > SCANNED_RECORDS_MAX) {
      var references = new ZoneReferences(zone, records);
      tables.large().put(zone.id(), references);
      references.targets().forEach(target -> addReferrer(tables, zone.id(), target));
    } else {
      var outside = ZoneReferences.outsideTargets(zone, records);
      tables.byZone().put(zone.id(), outside);
      outside.forEach(target -> addReferrer(tables, zone.id(), target));
    }
  }

  private static void remove(Tables tables, ZoneId zone) {
    var large = tables.large().remove(zone);
    var targets = large != null ? large.targets() : tables.byZone().getOrDefault(zone, List.of());
    targets.forEach(target -> removeReferrer(tables, zone, target));
    tables.byZone().remove(zone);
    tables.tooLarge().remove(zone);
  }

  private static void addReferrer(Tables tables, ZoneId zone, DomainName target) {
    if (!target.isAtOrBelow(zone.origin())) {
      tables.byTarget().computeIfAbsent(target, _ -> new TreeSet<>()).add(zone);
    }
  }

  private static void removeReferrer(Tables tables, ZoneId zone, DomainName target) {
    tables
        .byTarget()
        .computeIfPresent(
            target, (_, zones) -> zones.remove(zone) && zones.isEmpty() ? null : zones);
  }
}
