package io.swarmdns.authority.acl;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Rules by one of their conditions.
///
/// @param without the rules that do not have the condition
record RuleIndex<T>(Map<T, List<Rule>> byValue, List<Rule> without) {
  static <T> RuleIndex<T> of(List<Rule> rules, Function<Rule, Set<T>> condition) {
    var byValue = new HashMap<T, List<Rule>>();
    var without = new ArrayList<Rule>();
    for (var rule : rules) {
      var values = condition.apply(rule);
      if (values.isEmpty()) {
        without.add(rule);
      }
      values.forEach(value -> byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(rule));
    }
    return new RuleIndex<>(byValue, without);
  }

  /// Lists of the rules whose condition these values meet.
  List<List<Rule>> naming(List<T> values) {
    var found = new ArrayList<List<Rule>>();
    found.add(without);
    values.forEach(value -> found.add(byValue.getOrDefault(value, List.of())));
    return found;
  }

  static int count(List<List<Rule>> found) {
    return found.stream().mapToInt(Collection::size).sum();
  }
}
