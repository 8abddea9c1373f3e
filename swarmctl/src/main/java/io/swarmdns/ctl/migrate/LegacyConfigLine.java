package io.swarmdns.ctl.migrate;

import java.util.List;

/// One setting of a configuration file, such as `notify: 192.0.2.53 transfer`.
///
/// @param keyword the setting's name, without the colon and in lower case
public record LegacyConfigLine(ConfigLocation place, String keyword, List<String> values) {
  /// Returns the value at this index, or an empty string if the line has fewer values.
  public String value(int index) {
    return index < values.size() ? values.get(index) : "";
  }

  /// Returns the first value.
  ///
  /// @throws io.swarmdns.ctl.outcome.CommandFailure if the line has no value
  public String value() {
    if (values.isEmpty()) {
      throw place.failure("'" + keyword + ":' requires a value");
    }
    return values.getFirst();
  }
}
