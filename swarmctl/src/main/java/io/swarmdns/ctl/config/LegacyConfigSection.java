package io.swarmdns.ctl.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lines that belong together, such as those of one zone.
///
/// @param keyword what they are about, without its colon
public record LegacyConfigSection(
    ConfigLocation place, String keyword, List<LegacyConfigLine> settings) {
  public Stream<LegacyConfigLine> all(String wanted) {
    return settings.stream().filter(setting -> setting.keyword().equals(wanted));
  }

  /// The last one counts.
  public Optional<LegacyConfigLine> find(String wanted) {
    return all(wanted).reduce((_, later) -> later);
  }

  /// The first value of a line; empty where it is not there.
  public String value(String wanted) {
    return find(wanted).map(setting -> setting.value(0)).orElse("");
  }
}
