package io.swarmdns.convert;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.text.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Reports the names that only tinydns answers from a wildcard. tinydns uses the closest wildcard
/// for every name without records, whereas RFC 4592 §2.2 stops at any existing name.
final class TinydnsWildcards {
  private static final int EXAMPLES_MAX = 10;

  /// The line of each wildcard, by its parent.
  private final Map<DomainName, Integer> lines = new HashMap<>();

  private final Set<DomainName> owners = new LinkedHashSet<>();
  private final Set<DomainName> zoneCuts = new HashSet<>();

  /// Must be called for all records of the zone before [#addRecord].
  void addIfWildcard(DomainName owner, int line) {
    if (isWildcard(owner)) {
      lines.putIfAbsent(owner.parent().orElseThrow(), line);
    }
  }

  void addRecord(DomainName owner, String type) {
    if (!lines.isEmpty()) {
      owners.add(owner);
      if (type.equals("NS")) {
        zoneCuts.add(owner);
      }
    }
  }

  void report(String file, Problems problems) {
    var covered = new LinkedHashMap<DomainName, List<DomainName>>();
    for (var name : owners.stream().flatMap(DomainName::upwards).distinct().toList()) {
      if (!isWildcard(name) && !(owners.contains(name) && lines.containsKey(name))) {
        name.upwards()
            .takeWhile(each -> !zoneCuts.contains(each))
            .flatMap(each -> each.parent().stream())
            .filter(lines::containsKey)
            .findFirst()
            .ifPresent(parent -> covered.computeIfAbsent(parent, _ -> new ArrayList<>()).add(name));
      }
    }
    covered.forEach((parent, names) ->
        problems.warning(
            file,
            lines.getOrDefault(parent, 0),
            "only in tinydns does the wildcard *.%s also cover %s"
                .formatted(parent, describe(names)),
            "add records for those of these names that are in use"));
  }

  private String describe(List<DomainName> names) {
    var empty = names.stream().filter(name -> !owners.contains(name)).map(DomainName::toString);
    var below = names.stream().filter(name -> !lines.containsKey(name)).map(name -> "*." + name);
    var all = Stream.concat(empty, below).toList();
    int shown = Math.min(all.size(), EXAMPLES_MAX);
    return String.join(", ", all.subList(0, shown))
        + (shown < all.size() ? " and " + (all.size() - shown) + " more" : "");
  }

  private static boolean isWildcard(DomainName name) {
    return name.toString().startsWith("*.");
  }
}
