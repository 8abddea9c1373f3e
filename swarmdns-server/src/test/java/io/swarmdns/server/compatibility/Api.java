package io.swarmdns.server.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The types and members that users can depend on, each identified by its declaration. A compatible
/// successor keeps every declaration.
///
/// The text form has one line for each type, followed by an indented line for each member.
final class Api {
  private static final String INDENT = "  ";

  private final Map<String, Set<String>> membersByType = new TreeMap<>();

  static Api parse(String text) {
    var api = new Api();
    for (var block : text.split("\\R(?=\\S)", -1)) {
      var lines = block.lines().map(String::strip).toList();
      api.add(lines.getFirst()).addAll(lines.subList(1, lines.size()));
    }
    return api;
  }

  /// Adds a type, and returns the modifiable set of its members.
  Set<String> add(String type) {
    return membersByType.computeIfAbsent(type, _ -> new TreeSet<>());
  }

  /// Describes each declaration that the successor lacks.
  List<String> breaksIn(Api successor) {
    List<String> breaks = new ArrayList<>();
    membersByType.forEach((type, members) -> {
      var current = successor.membersByType.get(type);
      if (current == null) {
        breaks.add(type + ": removed or changed");
        return;
      }
      for (var member : members) {
        if (!current.contains(member)) {
          breaks.add(type + ": removed or changed: " + member);
        }
      }
    });
    return breaks;
  }

  String text() {
    var text = new StringBuilder();
    membersByType.forEach((type, members) -> {
      text.append(type).append('\n');
      members.forEach(member -> text.append(INDENT).append(member).append('\n'));
    });
    return text.toString();
  }
}
