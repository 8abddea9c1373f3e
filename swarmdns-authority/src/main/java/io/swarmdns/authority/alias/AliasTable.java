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
  private final TreeMap<AliasTarget, Entry> entries = new TreeMap<>();

  private final Map<ZoneId, Set<AliasTarget>> targetsByZone = new HashMap<>();
  private final Consumer<AliasTarget> onAdded;

  private static final class Entry {
    final Set<ZoneId> zones = new HashSet<>();
    @Nullable AliasStep step;
    boolean isExternal;
    final TtlEstimate ttl = new TtlEstimate();
  }

  /// @param onAdded starts the first lookup of a name; must not block
  AliasTable(Consumer<AliasTarget> onAdded) {
    this.onAdded = onAdded;
  }

  /// Records that a zone needs a name, and returns the name's last lookup if there has been one.
  synchronized Optional<AliasStep> use(ZoneId zone, AliasTarget target) {
    targetsByZone.computeIfAbsent(zone, _ -> new HashSet<>()).add(target);
    var entry = entries.computeIfAbsent(target, _ -> new Entry());
    if (entry.zones.isEmpty()) {
      onAdded.accept(target);
    }
    entry.zones.add(zone);
    return Optional.ofNullable(entry.step);
  }

  /// Records that a zone needs only the given names.
  synchronized void retain(ZoneId zone, Set<AliasTarget> targets) {
    for (var target : targetsByZone.getOrDefault(zone, Set.of())) {
      var entry = entries.get(target);
      if (entry != null && !targets.contains(target)) {
        entry.zones.remove(zone);
        if (entry.zones.isEmpty()) {
          entries.remove(target);
        }
      }
    }
    targetsByZone.compute(zone, (_, _) -> targets.isEmpty() ? null : new HashSet<>(targets));
  }

  /// Records that a name is not in the cluster, and returns whether that is new.
  synchronized boolean markExternal(AliasTarget target) {
    var entry = entries.get(target);
    if (entry == null || entry.isExternal) {
      return false;
    }
    entry.isExternal = true;
    return true;
  }

  synchronized boolean isExternal(AliasTarget target) {
    var entry = entries.get(target);
    return entry != null && entry.isExternal;
  }

  /// Stores a lookup in the cluster, and returns the zones to update.
  synchronized List<ZoneId> putInternal(AliasTarget target, AliasStep step) {
    var entry = entries.get(target);
    if (entry != null) {
      entry.isExternal = false;
    }
    return put(target, step);
  }

  /// Stores a resolver's result, unless the name has meanwhile moved into the cluster. Returns the
  /// zones to update.
  synchronized List<ZoneId> putExternal(AliasTarget target, AliasStep step) {
    var entry = entries.get(target);
    if (entry == null || !entry.isExternal) {
      return List.of();
    }
    return put(
        target,
        step instanceof AliasStep.Found found && !found.addresses().isEmpty()
            ? found.withTtl(entry.ttl.add(found.ttlSeconds()))
            : step);
  }

  private List<ZoneId> put(AliasTarget target, AliasStep step) {
    var entry = entries.get(target);
    if (entry == null || step.equals(entry.step)) {
      return List.of();
    }
    entry.step = step;
    return List.copyOf(entry.zones);
  }

  synchronized boolean isNeeded(AliasTarget target) {
    return entries.containsKey(target);
  }

  synchronized boolean hasNamesAtOrBelow(DomainName origin) {
    var first = entries.ceilingKey(AliasTarget.first(origin));
    return first != null && first.name().isAtOrBelow(origin);
  }

  synchronized List<AliasTarget> namesAtOrBelow(DomainName origin) {
    return entries.tailMap(AliasTarget.first(origin)).keySet().stream()
        .takeWhile(target -> target.name().isAtOrBelow(origin))
        .toList();
  }

  synchronized List<ZoneId> zones() {
    return List.copyOf(targetsByZone.keySet());
  }
}
