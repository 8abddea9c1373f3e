package io.swarmdns.ctl.config.bind;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Options as they hold for one zone: its own first, then those of its view, then those for all.
record BindOptionScope(List<List<BindStatement>> levels) {
  /// @param names that the option has had over the years
  Optional<BindStatement> find(String... names) {
    return levels.stream()
        .flatMap(List::stream)
        .filter(option -> Stream.of(names).anyMatch(option::is))
        .findFirst();
  }

  /// The word behind an option; empty where it is not there.
  String word(String... names) {
    return find(names).map(option -> option.word(1)).orElse("");
  }
}
