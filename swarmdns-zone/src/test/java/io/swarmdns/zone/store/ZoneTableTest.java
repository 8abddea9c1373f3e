package io.swarmdns.zone.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.memory.Memory;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ParsedName;
import io.swarmdns.zone.name.ZoneId;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ZoneTableTest {
  private static final int STEPS = 2_000;

  private final NameHash hasher = new NameHash(9);
  private final ZoneGroup group = new ZoneGroup(0);
  private final ParsedName parsed = new ParsedName(hasher);

  /// Compares the table with a map. The set of names is small, so that most steps affect names that
  /// are already present.
  @Test
  void aNewTableIsThePreviousOnePlusTheChanges() {
    var random = new Random(4);
    var names = names(60, random);
    Map<DomainName, Zone> model = new HashMap<>();
    var table = new ZoneTable(hasher);
    try (var arena = Arena.ofConfined()) {
      long scratch = arena.allocate(DomainName.LENGTH_MAX + 1 + Memory.SLACK_BYTES, 8).address();
      for (int step = 0; step < STEPS; step++) {
        // The table alternately grows and shrinks.
        boolean growing = step % 700 < 350;
        var added = new HashMap<DomainName, Zone>();
        var removed = new HashSet<DomainName>();
        for (int i = random.nextInt(4); i >= 0; i--) {
          var name = names.get(random.nextInt(names.size()));
          if (random.nextInt(4) == 0 ^ growing) {
            added.put(name, new Zone(hasher, ZoneId.of(name), group));
          } else {
            removed.add(name);
          }
        }
        removed.removeAll(added.keySet());
        var before = Map.copyOf(model);
        var next = table.with(added.values(), removed.stream().map(ZoneId::of).toList());
        model.keySet().removeAll(removed);
        model.putAll(added);
        check(before, table, names, scratch);
        check(model, next, names, scratch);
        table = next;
      }
    }
  }

  /// Some zones are added one at a time and the rest in bulk. Earlier tables must remain unchanged.
  @Test
  void aTableOfManyZonesHasThemAll() {
    var names = names(4_000, new Random(5));
    var zones = names.stream().map(name -> new Zone(hasher, ZoneId.of(name), group)).toList();
    Map<DomainName, Zone> model = new HashMap<>();
    zones.forEach(zone -> model.put(zone.origin(), zone));
    try (var arena = Arena.ofConfined()) {
      long scratch = arena.allocate(DomainName.LENGTH_MAX + 1 + Memory.SLACK_BYTES, 8).address();
      var table = new ZoneTable(hasher);
      for (var zone : zones.subList(0, 1_500)) {
        table = table.with(List.of(zone), List.of());
      }
      var all = table.with(zones.subList(1_000, zones.size()), List.of());
      check(model, all, names, scratch);

      var few = all;
      for (var name : names.subList(100, names.size())) {
        few = few.with(List.of(), List.of(ZoneId.of(name)));
      }
      check(model, all, names, scratch);
      model.keySet().removeAll(new HashSet<>(names.subList(100, names.size())));
      check(model, few, names, scratch);
    }
  }

  private static List<DomainName> names(int count, Random random) {
    var names = new ArrayList<>(List.of(DomainName.ROOT));
    for (int i = 0; i < count; i++) {
      String above = names.get(random.nextInt(Math.min(names.size(), 20))).toString();
      names.add(DomainName.parse("label-" + i + (above.equals(".") ? "." : "." + above)));
    }
    return names;
  }

  private void check(
      Map<DomainName, Zone> model, ZoneTable table, List<DomainName> names, long at) {
    assertEquals(model.size(), table.size());
    assertEquals(new HashSet<>(model.values()), new HashSet<>(table.zones()));
    for (var name : names) {
      assertSame(model.get(name), table.get(ZoneId.of(name)));
      byte[] wire = name.wire();
      Memory.copyFromArray(wire, 0, at, wire.length);
      parsed.set(at, wire.length);
      var suffix = name;
      for (int label = 0; label <= name.labelCount(); label++) {
        var zone = model.get(suffix);
        assertSame(zone, table.at(parsed, label, ZoneId.DEFAULT_VIEW));
        if (zone != null) {
          assertTrue(table.firstApexLabel(parsed) <= label && label <= table.lastApexLabel(parsed));
        }
        suffix = suffix.parent().orElse(suffix);
      }
    }
  }
}
