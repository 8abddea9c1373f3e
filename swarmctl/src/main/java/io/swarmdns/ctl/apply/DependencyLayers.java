package io.swarmdns.ctl.apply;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/// Sorts zones topologically. The zones of one layer depend only on those of earlier layers. Each
/// zone of a cycle gets its own layer, so that the rest can be skipped if one fails.
final class DependencyLayers {
  /// The unplaced zones, each with the unplaced zones that it depends on.
  private final SequencedMap<String, Set<String>> waiting = new LinkedHashMap<>();

  private final Map<String, List<String>> dependents = new HashMap<>();

  final List<List<String>> layers = new ArrayList<>();
  final List<List<String>> cycles = new ArrayList<>();

  /// @param dependencies the zones with their predecessors; other predecessors are ignored
  DependencyLayers(SequencedMap<String, List<String>> dependencies) {
    List<String> ready = new ArrayList<>();
    for (var zone : dependencies.entrySet()) {
      var earlier = new LinkedHashSet<>(zone.getValue());
      earlier.retainAll(dependencies.keySet());
      waiting.put(zone.getKey(), earlier);
      earlier.forEach(
          it -> dependents.computeIfAbsent(it, _ -> new ArrayList<>()).add(zone.getKey()));
      if (earlier.isEmpty()) {
        ready.add(zone.getKey());
      }
    }
    while (!waiting.isEmpty()) {
      if (ready.isEmpty()) {
        cycles.add(findCycle());
        ready = List.of(cycles.getLast().getFirst());
      }
      layers.add(ready);
      ready = place(ready);
    }
  }

  /// Returns the zones that no longer wait for any other.
  private List<String> place(List<String> layer) {
    layer.forEach(waiting::remove);
    var released = new ArrayList<String>();
    for (var zone : layer) {
      for (var dependent : dependents.getOrDefault(zone, List.of())) {
        var earlier = waiting.get(dependent);
        if (earlier != null && earlier.remove(zone) && earlier.isEmpty()) {
          released.add(dependent);
        }
      }
    }
    return released;
  }

  /// Every unplaced zone waits for another one, so following them must reach a cycle.
  private List<String> findCycle() {
    var path = new LinkedHashSet<String>();
    var zone = waiting.firstEntry().getKey();
    while (path.add(zone)) {
      zone = Objects.requireNonNull(waiting.get(zone)).iterator().next();
    }
    var zones = List.copyOf(path);
    return zones.subList(zones.indexOf(zone), zones.size());
  }
}
