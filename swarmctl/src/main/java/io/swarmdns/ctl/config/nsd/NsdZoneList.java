package io.swarmdns.ctl.config.nsd;

import io.swarmdns.ctl.config.ImportNotes;
import io.swarmdns.ctl.config.LegacyConfigFile;
import io.swarmdns.ctl.config.LegacyConfigLine;
import io.swarmdns.ctl.config.LegacyConfigSection;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Zones that `nsd-control addzone` has made, in lines such as `add example.org pattern`. They are
/// in a file of their own.
record NsdZoneList(LegacyConfigFile file, NsdPatterns patterns, ImportNotes remarks) {
  private static final String DEFAULT_PATH = "/var/lib/nsd/zone.list";
  private static final Pattern LINE = Pattern.compile("add (\\S+) (\\S+)");

  /// @param server may say where the file is
  List<LegacyConfigSection> read(LegacyConfigSection server) {
    var place = server.find("zonelistfile").map(LegacyConfigLine::place).orElse(server.place());
    var path = server.value("zonelistfile").isEmpty() ? DEFAULT_PATH : server.value("zonelistfile");
    if (patterns.patterns().isEmpty()) {
      return List.of();
    }
    if (!Files.exists(file.directory().resolve(path))) {
      remarks.add(
          place,
          "zones that nsd-control addzone has made are left out: their list, "
              + path
              + ", is not on this machine");
      return List.of();
    }
    return file.included(place, path, file.directory()).stream().flatMap(this::zones).toList();
  }

  private Stream<LegacyConfigSection> zones(LegacyConfigFile list) {
    var zones = new ArrayList<LegacyConfigSection>();
    int number = 0;
    for (var line : list.text().split("\n", -1)) {
      number++;
      var parts = LINE.matcher(line);
      if (parts.matches() && patterns.has(parts.group(2))) {
        var place = list.at(number);
        zones.add(
            new LegacyConfigSection(
                place,
                "zone",
                List.of(
                    new LegacyConfigLine(place, "name", List.of(parts.group(1))),
                    new LegacyConfigLine(place, "include-pattern", List.of(parts.group(2))))));
      }
    }
    return zones.stream();
  }
}
