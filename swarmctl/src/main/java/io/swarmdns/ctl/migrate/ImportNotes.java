package io.swarmdns.ctl.migrate;

import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Collects the parts of an imported configuration that have no equivalent in SwarmDNS.
///
/// A reader reports each setting that it does not translate, either as harmless or as an
/// [UnsupportedSetting], and returns the affected zones as usual. [#failClosed] then removes them.
public final class ImportNotes {
  /// One reason why a zone, or one kind of its grants, is not imported.
  public record Omission(ConfigLocation place, String reason) {}

  private final Map<String, SortedSet<ConfigLocation>> messages = new TreeMap<>();
  private final Map<String, SortedSet<ConfigLocation>> ignoredSettings = new TreeMap<>();
  private final Set<String> warnings = new HashSet<>();
  private final List<UnsupportedSetting> global = new ArrayList<>();
  private final Map<String, List<UnsupportedSetting>> byZone = new HashMap<>();
  private final Map<Effect, Map<String, Set<Omission>>> omissions = new TreeMap<>();

  /// Adds a note about a difference between the old server and SwarmDNS.
  public void add(ConfigLocation place, String sentence) {
    messages.computeIfAbsent(sentence, _ -> new TreeSet<>()).add(place);
  }

  /// Adds a note that needs the operator's attention before the clients move.
  public void warn(ConfigLocation place, String sentence) {
    add(place, sentence);
    warnings.add(sentence);
  }

  public boolean isWarning(String sentence) {
    return warnings.contains(sentence);
  }

  /// Reports a setting that is known to be harmless: it neither restricts access to a zone nor
  /// changes a zone's data.
  public void addIgnoredSetting(ConfigLocation place, String word) {
    ignoredSettings.computeIfAbsent(word, _ -> new TreeSet<>()).add(place);
  }

  /// Adds a note about a setting that makes the old server rotate or shuffle records.
  public void addRotation(ConfigLocation place, String keyword) {
    var remedy = "to rotate A and AAAA records, set 'answers.rotate: true' on every node";
    add(place, keyword + " is not imported; " + remedy);
  }

  /// Reports an unsupported setting that affects all zones.
  public void addUnsupported(UnsupportedSetting setting) {
    global.add(setting);
  }

  /// Reports an unsupported setting that affects one zone.
  ///
  /// @param origin the zone's absolute name, in lower case
  public void addUnsupported(String origin, UnsupportedSetting setting) {
    byZone.computeIfAbsent(origin, _ -> new ArrayList<>()).add(setting);
  }

  /// Reports a zone that cannot be imported, whatever the operator ignores. Use [#add] instead for
  /// the default zones of resolvers, which do not count in the summary.
  ///
  /// @param origin the zone's absolute name, in lower case
  public void skipZone(ConfigLocation place, String origin, String reason) {
    omit(Effect.ZONE, origin, new Omission(place, reason));
  }

  private void omit(Effect effect, String origin, Omission omission) {
    omissions
        .computeIfAbsent(effect, _ -> new TreeMap<>())
        .computeIfAbsent(origin, _ -> new LinkedHashSet<>())
        .add(omission);
  }

  /// Records the omissions that the unsupported settings cause, and returns the remaining zones.
  ///
  /// @param ignored the names of the settings that the operator has declared harmless
  List<LegacyZone> failClosed(List<LegacyZone> zones, Set<String> ignored) {
    if (zones.isEmpty()) { // the setting may be the reason why the configuration lists no zones
      global.forEach(setting -> add(setting.place(), setting.name() + " " + setting.reason()));
    }
    for (var zone : zones) {
      var own = byZone.getOrDefault(zone.origin(), List.of());
      for (var setting : Stream.concat(global.stream(), own.stream()).toList()) {
        if (ignored.contains(setting.name())) {
          add(setting.place(), setting.name() + " is ignored as requested; it " + setting.reason());
        } else {
          omit(setting.effect(), zone.origin(), new Omission(setting.place(), setting.message()));
        }
      }
    }
    return zones.stream().filter(zone -> !skipped(Effect.ZONE).containsKey(zone.origin())).toList();
  }

  /// Returns whether a reader has reported an unsupported setting with this name.
  public boolean hasUnsupported(String name) {
    return Stream.concat(global.stream(), byZone.values().stream().flatMap(List::stream))
        .anyMatch(setting -> setting.name().equals(name));
  }

  /// Returns the names of the zones that are skipped, or that lose one kind of grant, each with the
  /// reasons.
  public Map<String, Set<Omission>> skipped(Effect effect) {
    return omissions.getOrDefault(effect, Map.of());
  }

  /// Returns the text of each note, with the locations that it applies to.
  public Map<String, SortedSet<ConfigLocation>> messages() {
    return messages;
  }

  /// Returns the keywords of the harmless settings, with their locations.
  public Map<String, SortedSet<ConfigLocation>> ignoredSettings() {
    return ignoredSettings;
  }
}
