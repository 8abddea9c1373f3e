package io.swarmdns.ctl.migrate.nsd;

import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import java.util.ArrayList;
import java.util.List;

/// NSD's patterns: named groups of settings that a zone includes with `include-pattern`.
record NsdPatterns(List<LegacyConfigSection> patterns) {
  private static final int DEPTH_MAX = 20;

  /// Returns a zone with each `include-pattern` line replaced by the pattern's settings.
  LegacyConfigSection expand(LegacyConfigSection zone) {
    return new LegacyConfigSection(zone.place(), zone.keyword(), lines(zone, 0));
  }

  private List<LegacyConfigLine> lines(LegacyConfigSection section, int depth) {
    if (depth > DEPTH_MAX) {
      throw section.place().failure("circular include-pattern reference between patterns");
    }
    var lines = new ArrayList<LegacyConfigLine>();
    for (var line : section.settings()) {
      if (line.keyword().equals("include-pattern")) {
        lines(named(line), depth + 1).stream()
            .filter(each -> !each.keyword().equals("name"))
            .forEach(lines::add);
      } else {
        lines.add(line);
      }
    }
    return lines;
  }

  boolean has(String name) {
    return patterns.stream().anyMatch(pattern -> pattern.value("name").equals(name));
  }

  /// Returns the pattern that a setting refers to.
  LegacyConfigSection named(LegacyConfigLine line) {
    return patterns.stream()
        .filter(pattern -> pattern.value("name").equals(line.value()))
        .findFirst()
        .orElseThrow(
            () -> line.place().failure("no pattern named " + line.value() + " is defined"));
  }
}
