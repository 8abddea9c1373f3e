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

/// Sorts zones topologically. The zones of one layer depend only on those of earlier layers, unless
/// they form a cycle.
final class DependencyLayers {
  /// The unplaced zones, each with the unplaced zones that it depends on.
  private final SequencedMap<String, Set<String>> waiting = new LinkedHashMap<>();

  private final Map<String, List<String>> dependents = new HashMap<>();

  private DependencyLayers() {}

  /// @param dependencies the zones with their predecessors; other predecessors are ignored
  static List<List<String>> of(SequencedMap<String, List<String>> dependencies) {
    var sorter = new DependencyLayers();
    var layer = new ArrayList<String>();
    dependencies.forEach((zone, all) -> {
      var earlier = new LinkedHashSet<>(all);
      earlier.retainAll(dependencies.keySet());
      sorter.waiting.put(zone, earlier);
      earlier.forEach(
          it -> sorter.dependents.computeIfAbsent(it, _ -> new ArrayList<>()).add(zone));
      if (earlier.isEmpty()) {
        layer.add(zone);
      }
    });
    var layers = new ArrayList<List<String>>();
    for (List<String> next = layer; !sorter.waiting.isEmpty(); ) {
      layers.add(next.isEmpty() ? sorter.findCycle() : next);
      next = sorter.place(layers.getLast());
    }
    return layers;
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
