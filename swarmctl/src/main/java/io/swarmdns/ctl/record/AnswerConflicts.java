package io.swarmdns.ctl.record;

import io.swarmdns.proto.RRsetText;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the records that compete to answer address queries for a name: A, AAAA, CNAME, POOL,
/// STEER, ALIAS and LUA records.
final class AnswerConflicts {
  private static final Set<String> BOTH_FAMILIES = Set.of("A", "AAAA");

  private AnswerConflicts() {}

  /// Returns the existing RRsets of these types that cannot coexist with the new RRset.
  static List<RRsetText> of(RRsetText wanted, List<RRsetText> existing) {
    return existing.stream()
        .filter(old -> !old.getType().equalsIgnoreCase(wanted.getType()))
        .filter(old -> !Collections.disjoint(answeredTypes(old), answeredTypes(wanted)))
        .toList();
  }

  private static Set<String> answeredTypes(RRsetText rrset) {
    if (!rrset.getType().equalsIgnoreCase("LUA")) {
      return answeredTypes(rrset.getType());
    }
    // The data of a LUA record begins with the type that its script produces.
    return rrset.getRecordsList().stream()
        .flatMap(data -> answeredTypes(data.strip().split("\\s", 2)[0]).stream())
        .collect(Collectors.toSet());
  }

  private static Set<String> answeredTypes(String type) {
    return switch (type.toUpperCase(Locale.ROOT)) {
      case "A" -> Set.of("A");
      case "AAAA" -> Set.of("AAAA");
      case "CNAME", "POOL", "STEER", "ALIAS" -> BOTH_FAMILIES;
      default -> Set.of();
    };
  }
}
