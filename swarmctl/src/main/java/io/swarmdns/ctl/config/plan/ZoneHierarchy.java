package io.swarmdns.ctl.config.plan;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Names of zones.
final class ZoneHierarchy {
  private static final int SHOWN_MAX = 8;
  private static final Pattern FIRST_LABEL = Pattern.compile("^(?:[^.\\\\]|\\\\.)*\\.");

  private ZoneHierarchy() {}

  /// All names above one, the nearest first.
  static Stream<String> ancestors(String name) {
    return Stream.iterate(parent(name), parent -> !parent.isEmpty(), ZoneHierarchy::parent);
  }

  /// Empty above the root.
  private static String parent(String name) {
    if (name.equals(".")) {
      return "";
    }
    var parent = FIRST_LABEL.matcher(name).replaceFirst("");
    return parent.isEmpty() ? "." : parent;
  }

  /// Without those that are below others: what holds for a zone holds for all below it.
  static List<String> topmost(Collection<String> names) {
    var all = Set.copyOf(names);
    return names.stream()
        .filter(name -> ancestors(name).noneMatch(all::contains))
        .sorted()
        .toList();
  }

  /// For people: not all where there are thousands.
  static String abbreviate(Collection<String> names) {
    if (names.size() <= SHOWN_MAX) {
      return String.join(", ", names);
    }
    return String.join(", ", names.stream().limit(SHOWN_MAX - 1L).toList())
        + " and "
        + (names.size() - SHOWN_MAX + 1)
        + " others";
  }
}
