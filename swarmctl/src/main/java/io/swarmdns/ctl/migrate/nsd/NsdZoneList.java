package io.swarmdns.ctl.migrate.nsd;

import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigFile;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.typed.ZoneOrigins;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads NSD's zone list file, in which `nsd-control addzone` records zones as lines such as `add
/// example.org pattern`. The members of a produced catalog have lines that start with `cat`.
record NsdZoneList(LegacyConfigFile file, NsdPatterns patterns, ImportNotes remarks) {
  private static final String DEFAULT_PATH = "/var/lib/nsd/zone.list";
  private static final Pattern LINE = Pattern.compile("(?:add|cat) (\\S+) (\\S+)(?: \\S+)?");

  /// Returns a section for each zone in the zone list file.
  ///
  /// @param server the `server:` section, which may set `zonelistfile`
  List<LegacyConfigSection> read(LegacyConfigSection server) {
    var place = server.find("zonelistfile").map(LegacyConfigLine::place).orElse(server.place());
    var path = server.value("zonelistfile").isEmpty() ? DEFAULT_PATH : server.value("zonelistfile");
    if (patterns.patterns().isEmpty()) {
      return List.of();
    }
    // NSD resolves a relative path against zonesdir. A copy can also be next to the configuration.
    var zonesdir = file.directory().resolve(server.value("zonesdir"));
    var base = Files.exists(zonesdir.resolve(path)) ? zonesdir : file.directory();
    if (!Files.exists(base.resolve(path))) {
      remarks.add(
          place,
          "zones added with nsd-control addzone are skipped: the zone list file "
              + path
              + " does not exist on this machine");
      return List.of();
    }
    return file.included(place, path, base).stream().flatMap(this::zones).toList();
  }

  private Stream<LegacyConfigSection> zones(LegacyConfigFile list) {
    var zones = new ArrayList<LegacyConfigSection>();
    int number = 0;
    for (var line : list.text().split("\n", -1)) {
      number++;
      var parts = LINE.matcher(line);
      var place = list.at(number);
      if (!parts.matches()) {
        if (!line.matches("\\s*|#.*|del .*")) {
          throw place.failure("syntax error: expected a line such as 'add example.org pattern'");
        }
      } else if (!patterns.has(parts.group(2))) {
        var origin = ZoneOrigins.canonical(parts.group(1));
        remarks.skipZone(place, origin, "no pattern named " + parts.group(2) + " is defined");
      } else {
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
