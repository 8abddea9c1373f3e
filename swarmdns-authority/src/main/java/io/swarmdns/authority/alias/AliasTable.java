package io.swarmdns.authority.alias;

import io.swarmdns.authority.state.AliasStep;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The last lookup of each name that ALIAS records depend on, and the zones of those records. A
/// name is dropped when no zone needs it. Thread-safe.
final class AliasTable {
  /// In canonical order, in which the names at or below a zone's apex are adjacent.
  private final TreeMap<DomainName, Entry> entries = new TreeMap<>();

  private final Map<ZoneId, Set<DomainName>> namesByZone = new HashMap<>();
  private final Consumer<DomainName> onAdded;

  private static final class Entry {
    final Set<ZoneId> zones = new HashSet<>();
    @Nullable AliasStep step;
    boolean isExternal;
  }

  /// @param onAdded starts the first lookup of a name; must not block
  AliasTable(Consumer<DomainName> onAdded) {
    this.onAdded = onAdded;
  }

  /// Records that a zone needs a name, and returns the name's last lookup if there has been one.
  synchronized Optional<AliasStep> use(ZoneId zone, DomainName name) {
    namesByZone.computeIfAbsent(zone, _ -> new HashSet<>()).add(name);
    var entry = entries.computeIfAbsent(name, _ -> new Entry());
    if (entry.zones.isEmpty()) {
      onAdded.accept(name);
    }
    entry.zones.add(zone);
    return Optional.ofNullable(entry.step);
  }

  /// Records that a zone needs only the given names.
  synchronized void retain(ZoneId zone, Set<DomainName> names) {
    for (var name : namesByZone.getOrDefault(zone, Set.of())) {
      var entry = entries.get(name);
      if (entry != null && !names.contains(name)) {
        entry.zones.remove(zone);
        if (entry.zones.isEmpty()) {
          entries.remove(name);
        }
      }
    }
    namesByZone.compute(zone, (_, _) -> names.isEmpty() ? null : new HashSet<>(names));
  }

  /// Records that a name is not in the cluster, and returns whether that is new.
  synchronized boolean markExternal(DomainName name) {
    var entry = entries.get(name);
    if (entry == null || entry.isExternal) {
      return false;
    }
    entry.isExternal = true;
    return true;
  }

  synchronized boolean isExternal(DomainName name) {
    var entry = entries.get(name);
    return entry != null && entry.isExternal;
  }

  /// Stores a lookup in the cluster, and returns the zones to update.
  synchronized List<ZoneId> putInternal(DomainName name, AliasStep step) {
    var entry = entries.get(name);
    if (entry != null) {
      entry.isExternal = false;
    }
    return put(name, step);
  }

  /// Stores a resolver's result, unless the name has meanwhile moved into the cluster. Returns the
  /// zones to update.
  synchronized List<ZoneId> putExternal(DomainName name, AliasStep step) {
    return isExternal(name) ? put(name, step) : List.of();
  }

  private List<ZoneId> put(DomainName name, AliasStep step) {
    var entry = entries.get(name);
    if (entry == null || step.equals(entry.step)) {
      return List.of();
    }
    entry.step = step;
    return List.copyOf(entry.zones);
  }

  synchronized boolean isNeeded(DomainName name) {
    return entries.containsKey(name);
  }

  synchronized boolean hasNamesAtOrBelow(DomainName origin) {
    var first = entries.ceilingKey(origin);
    return first != null && first.isAtOrBelow(origin);
  }

  synchronized List<DomainName> namesAtOrBelow(DomainName origin) {
    return entries.tailMap(origin).keySet().stream()
        .takeWhile(name -> name.isAtOrBelow(origin))
        .toList();
  }

  synchronized List<ZoneId> zones() {
    return List.copyOf(namesByZone.keySet());
  }
}
