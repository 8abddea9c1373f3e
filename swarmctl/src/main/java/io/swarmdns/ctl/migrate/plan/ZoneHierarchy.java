package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.typed.ZoneOrigins;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Operations on absolute names and zone IDs in text form.
final class ZoneHierarchy {
  private static final int SHOWN_MAX = 8;
  private static final Pattern FIRST_LABEL = Pattern.compile("^(?:[^.\\\\]|\\\\.)*\\.");

  private ZoneHierarchy() {}

  /// Returns all ancestors of a name in the same view, from its parent up to the root.
  static Stream<String> ancestors(String name) {
    var view = ZoneOrigins.view(name);
    return Stream.iterate(
            parent(ZoneOrigins.origin(name)), parent -> !parent.isEmpty(), ZoneHierarchy::parent)
        .map(parent -> ZoneOrigins.inView(parent, view));
  }

  /// Returns whether a grant or a secondary server with this zone list applies to a zone. An empty
  /// list stands for the root of the default view.
  ///
  /// @param mustBeNamed the private zones, unless the list includes them
  static boolean covers(List<String> listed, String zone, Set<String> mustBeNamed) {
    var tops = listed.isEmpty() ? List.of(".") : listed;
    return tops.contains(zone)
        || (!mustBeNamed.contains(zone) && ancestors(zone).anyMatch(tops::contains));
  }

  /// Returns the parent of a name, or an empty string for the root.
  private static String parent(String name) {
    if (name.equals(".")) {
      return "";
    }
    var parent = FIRST_LABEL.matcher(name).replaceFirst("");
    return parent.isEmpty() ? "." : parent;
  }

  /// Returns the names that are not below another name in the collection. The other names are
  /// redundant, because a setting for a zone also applies to all zones below it.
  ///
  /// @param mustBeNamed the private zones, unless the setting includes them
  static List<String> topmost(Collection<String> names, Set<String> mustBeNamed) {
    var all = Set.copyOf(names);
    return names.stream()
        .filter(name -> mustBeNamed.contains(name) || ancestors(name).noneMatch(all::contains))
        .sorted()
        .toList();
  }

  /// Joins names for display. A long list is cut off and ends with the number of omitted names.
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
