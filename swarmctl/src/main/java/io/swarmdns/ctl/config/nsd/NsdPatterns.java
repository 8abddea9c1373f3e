package io.swarmdns.ctl.config.nsd;

import io.swarmdns.ctl.config.LegacyConfigLine;
import io.swarmdns.ctl.config.LegacyConfigSection;
import java.util.ArrayList;
import java.util.List;

/// Lines that zones share: `include-pattern` has them at its place.
record NsdPatterns(List<LegacyConfigSection> patterns) {
  private static final int DEPTH_MAX = 20;

  /// A zone with all lines that hold for it.
  LegacyConfigSection expand(LegacyConfigSection zone) {
    return new LegacyConfigSection(zone.place(), zone.keyword(), lines(zone, 0));
  }

  private List<LegacyConfigLine> lines(LegacyConfigSection section, int depth) {
    if (depth > DEPTH_MAX) {
      throw section.place().failure("patterns that include each other in a circle");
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

  private LegacyConfigSection named(LegacyConfigLine line) {
    return patterns.stream()
        .filter(pattern -> pattern.value("name").equals(line.value()))
        .findFirst()
        .orElseThrow(() -> line.place().failure("there is no pattern " + line.value()));
  }
}
