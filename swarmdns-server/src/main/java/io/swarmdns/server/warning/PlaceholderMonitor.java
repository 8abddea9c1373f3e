package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.Placeholders;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/// Warns about zones that this node serves with [Placeholders]. Thread-safe.
public final class PlaceholderMonitor {

  private final ServedZones served;

  /// The zones with placeholders in each store. A zone that moves is in two stores for a while. The
  /// keys are weak, because a node discards the store of a placement group that it has left.
  private final Map<ZoneStore, Set<ZoneId>> byStore =
      Collections.synchronizedMap(new WeakHashMap<>());

  public PlaceholderMonitor(ServedZones served) {
    this.served = served;
  }

  /// Includes the zones of a store, which must still be empty.
  public void watch(ZoneStore store) {
    var zones = byStore.computeIfAbsent(store, _ -> ConcurrentHashMap.newKeySet());
    store.addListener((zone, _, after) -> {
      if (after != null && Placeholders.existIn(after)) {
        zones.add(zone);
      } else {
        zones.remove(zone);
      }
    });
  }

  public Optional<Problem> check() {
    var restricted = served.restrictedZones();
    var zones =
        List.copyOf(byStore.values()).stream()
            .flatMap(Set::stream)
            .distinct()
            .filter(zone -> !restricted.contains(zone)) // A catalog needs no name servers.
            .filter(this::isServedWithPlaceholder)
            .toList();
    return zones.stream()
        .min(Comparator.naturalOrder())
        .map(zone ->
            new Problem(
                    ProblemKind.PLACEHOLDERS,
                    "zone %s%s %s"
                        .formatted(
                            zone, SignatureMonitor.andMore(zones.size() - 1), describe(zone)),
                    Remedy.of(
                        "Add the records that the API client has omitted, deleted or disabled, or set the primary servers of a secondary zone; see ",
                        ShellCommand.of("swarmctl record list", zone)))
                .about("zone " + zone));
  }

  private String describe(ZoneId id) {
    try (var zone = served.lease(id).orElse(null)) {
      if (zone != null && Placeholders.isSuspended(zone.get())) {
        return "refuses queries, because it has only a placeholder for its SOA record";
      }
      return zone != null
              && zone.get().notes().at(id.origin()).containsKey(NoteKind.DISABLED.on(RrType.SOA))
          ? "is still served with a placeholder, because an earlier release disabled its SOA record; to suspend the zone, disable that record again"
          : "is served with a placeholder for its SOA or NS records";
    }
  }

  private boolean isServedWithPlaceholder(ZoneId id) {
    try (var zone = served.lease(id).orElse(null)) {
      return zone != null && Placeholders.existIn(zone.get());
    }
  }
}
