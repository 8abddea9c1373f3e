package io.swarmdns.ctl.migrate.bind;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The BIND options in effect for one zone. Zone options take precedence over view options, and
/// view options over global options.
record BindOptionScope(List<List<BindStatement>> levels) {
  /// Finds an option at the most specific level that sets it.
  ///
  /// @param names the option's current and former names
  Optional<BindStatement> find(String... names) {
    return levels.stream()
        .flatMap(List::stream)
        .filter(option -> Stream.of(names).anyMatch(option::is))
        .findFirst();
  }

  /// Returns an option's first argument, or an empty string if the option is not set.
  String word(String... names) {
    return find(names).map(option -> option.word(1)).orElse("");
  }

  /// Returns a numeric option, or 0 if the option is not set.
  int number(String name) {
    return find(name).map(option -> option.numberAfter(name)).orElse(0);
  }
}
