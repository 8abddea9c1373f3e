package io.swarmdns.ctl.migrate;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A section of a configuration file, such as the settings of one zone.
///
/// @param keyword the section's name, without the colon
public record LegacyConfigSection(
    ConfigLocation place, String keyword, List<LegacyConfigLine> settings) {
  public Stream<LegacyConfigLine> all(String wanted) {
    return settings.stream().filter(setting -> setting.keyword().equals(wanted));
  }

  /// Finds the setting with this keyword. If the keyword occurs several times, the last one wins.
  public Optional<LegacyConfigLine> find(String wanted) {
    return all(wanted).reduce((_, later) -> later);
  }

  /// Returns the values of all settings with this keyword.
  public List<String> values(String wanted) {
    return all(wanted).flatMap(setting -> setting.values().stream()).toList();
  }

  /// Returns the first value of a setting, or an empty string if the setting is absent.
  public String value(String wanted) {
    return find(wanted).map(setting -> setting.value(0)).orElse("");
  }
}
