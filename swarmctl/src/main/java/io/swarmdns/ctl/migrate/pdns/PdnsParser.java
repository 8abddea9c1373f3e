package io.swarmdns.ctl.migrate.pdns;

import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyConfigFile;
import io.swarmdns.ctl.migrate.LegacyConfigLine;
import io.swarmdns.ctl.migrate.LegacyConfigSection;
import io.swarmdns.ctl.migrate.LegacyTsigKey;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.outcome.DecodedText;
import java.io.File;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Parses a file that contains PowerDNS settings, TSIG keys and zones in any order.
///
/// @param settings the global settings from `pdns.conf`, each with only its final value
/// @param assigned the settings that were set with `=`; `+=` alone extends the default value
/// @param zones one section per zone, with the fields and metadata that `pdnsutil show-zone` prints
record PdnsParser(
    LegacyConfigSection settings,
    Set<String> assigned,
    List<LegacyTsigKey> keys,
    List<LegacyConfigSection> zones,
    ImportNotes remarks) {
  // These keywords contain a space, so they cannot collide with the name of a metadata item.
  static final String KIND = "zone kind";
  static final String PRIMARIES = "zone primaries";
  static final String SIGNED = "zone signed";
  static final Set<String> FIELDS = Set.of(KIND, PRIMARIES, SIGNED);

  /// The value of [#SIGNED] for a zone that PowerDNS signs itself, as opposed to a presigned zone.
  static final String SIGNED_BY_PDNS = "here";

  private static final Pattern SETTING =
      Pattern.compile("([a-z0-9][a-z0-9_-]*)\\s*(?:(\\+?)=\\s*(.*))?");
  private static final Pattern KEY = Pattern.compile("(\\S+) (hmac-[a-z0-9-]+)\\.? (\\S+=*)");
  private static final Pattern ZONE = Pattern.compile("zone (\\S+)");
  private static final Pattern KIND_LINE = Pattern.compile("This is an? (\\w+) zone.*");
  private static final Pattern PRIMARIES_LINE = Pattern.compile("(?:Primar|Master)\\w*: (.*)");

  /// A metadata item. `pdnsutil` prints tabs, but copying from a terminal can turn them into
  /// spaces.
  private static final Pattern METADATA =
      Pattern.compile("\\s+([A-Z][^\\s=]*|[^\\s=#]+(?=\\t))\\s*(.*?)\\s*");

  /// A comment starts at a line's first `#`, unless that character is inside a word.
  private static final Pattern COMMENT = Pattern.compile("^([^#]*\\s)?#.*");

  static PdnsParser of(LegacyConfigFile file) {
    var settings = new LegacyConfigSection(file.at(1), "", new ArrayList<>());
    var config =
        new PdnsParser(
            settings, new HashSet<>(), new ArrayList<>(), new ArrayList<>(), new ImportNotes());
    config.read(file);
    // PowerDNS reads the directory after the whole main file, and does not follow nested includes.
    settings
        .find("include-dir")
        .filter(line -> !line.values().isEmpty())
        .ifPresent(line -> config.include(file, line));
    return config;
  }

  /// Returns whether any of these switches is on. The switches must be off by default.
  boolean isOn(String... keywords) {
    return Stream.of(keywords).flatMap(settings::all).anyMatch(PdnsSettings::isOn);
  }

  private void read(LegacyConfigFile file) {
    var lines = file.text().split("\r?\n", -1);
    for (int i = 0; i < lines.length; i++) {
      var place = file.at(i + 1);
      var metadata = METADATA.matcher(lines[i]);
      if (!zones.isEmpty() && file.depth() == 0 && metadata.matches()) {
        add(place, metadata.group(1), List.of(DecodedText.require(metadata.group(2), place)));
        continue;
      }
      // PowerDNS joins lines before it removes comments, so a comment can be continued too.
      var text = lines[i].stripTrailing();
      while (text.endsWith("\\") && i + 1 < lines.length) {
        i++;
        text = text.substring(0, text.length() - 1) + lines[i].stripTrailing();
      }
      text = COMMENT.matcher(text).replaceFirst("$1").strip();
      if (!text.isEmpty()) {
        read(file, place, DecodedText.require(text, place));
      }
    }
  }

  private void read(LegacyConfigFile file, ConfigLocation place, String text) {
    var setting = SETTING.matcher(text);
    var key = KEY.matcher(text);
    var zone = ZONE.matcher(text);
    if (zone.matches()) {
      zones.add(new LegacyConfigSection(place, zone.group(1), new ArrayList<>()));
    } else if (key.matches() && setting.matches()) {
      throw place.failure("a setting and a TSIG key share this line: insert a line break");
    } else if (key.matches()) {
      LegacyTsigKey.add(keys, remarks, place, key.group(1), key.group(2), key.group(3));
    } else if (setting.matches()) {
      set(place, setting);
    } else if (!zones.isEmpty() && file.depth() == 0) {
      readZoneLine(place, text);
    } else {
      throw place.failure("this line is neither a pdns.conf setting nor pdnsutil output");
    }
  }

  /// Applies `name=value`, `name+=value` or a name alone, which sets an empty value.
  private void set(ConfigLocation place, Matcher setting) {
    var keyword = setting.group(1);
    var values = new ArrayList<String>();
    if ("+".equals(setting.group(2))) {
      values.addAll(settings.values(keyword));
    } else {
      assigned.add(keyword);
    }
    values.addAll(split(setting.group(3) == null ? "" : setting.group(3)));
    settings.settings().removeIf(line -> line.keyword().equals(keyword));
    settings.settings().add(new LegacyConfigLine(place, keyword, values));
  }

  private void include(LegacyConfigFile file, LegacyConfigLine line) {
    var directory = String.join(" ", line.values());
    if (Files.isDirectory(file.directory().resolve(directory))) {
      file.included(line.place(), directory + File.separator + "*.conf", file.directory()).stream()
          .sorted(Comparator.comparing(each -> each.name().toLowerCase(Locale.ROOT)))
          .forEach(this::read);
    } else {
      var reason =
          "names "
              + directory
              + ", which does not exist on this machine: copy the directory here, or run this"
              + " command on the old server";
      remarks.addUnsupported(
          new UnsupportedSetting(line.place(), line.keyword(), Effect.ZONE, reason));
    }
  }

  /// Parses one line of `pdnsutil show-zone` output. Unrecognized lines are informational and are
  /// ignored.
  private void readZoneLine(ConfigLocation place, String text) {
    var kind = KIND_LINE.matcher(text);
    var primaries = PRIMARIES_LINE.matcher(text);
    if (kind.matches()) {
      add(place, KIND, List.of(kind.group(1).toLowerCase(Locale.ROOT)));
    } else if (primaries.matches()) {
      add(place, PRIMARIES, split(primaries.group(1)));
    } else if (text.startsWith("ID = ")) {
      add(place, SIGNED, List.of(SIGNED_BY_PDNS));
    } else if (text.equals("Zone is presigned")) {
      add(place, SIGNED, List.of("elsewhere"));
    }
  }

  private void add(ConfigLocation place, String keyword, List<String> values) {
    zones.getLast().settings().add(new LegacyConfigLine(place, keyword, values));
  }

  private static List<String> split(String values) {
    return Stream.of(values.split("[,\\s]+", -1)).filter(value -> !value.isEmpty()).toList();
  }
}
