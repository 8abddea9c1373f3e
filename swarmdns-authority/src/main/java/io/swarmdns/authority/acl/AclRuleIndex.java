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
/// @param unconditional the rules that do not have the condition
record AclRuleIndex<T>(Map<T, List<AclRule>> byValue, List<AclRule> unconditional) {
  static <T> AclRuleIndex<T> of(List<AclRule> rules, Function<AclRule, Set<T>> condition) {
    var byValue = new HashMap<T, List<AclRule>>();
    var without = new ArrayList<AclRule>();
    for (var rule : rules) {
      var values = condition.apply(rule);
      if (values.isEmpty()) {
        without.add(rule);
      }
      values.forEach(value -> byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(rule));
    }
    return new AclRuleIndex<>(byValue, without);
  }

  /// Lists of the rules whose condition these values meet.
  List<List<AclRule>> candidates(List<T> values) {
    var found = new ArrayList<List<AclRule>>();
    found.add(unconditional);
    values.forEach(value -> found.add(byValue.getOrDefault(value, List.of())));
    return found;
  }

  static int count(List<List<AclRule>> found) {
    return found.stream().mapToInt(Collection::size).sum();
  }
}
