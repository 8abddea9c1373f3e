package io.swarmdns.convert;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The record sets that answer one group of clients. Route 53 routes A and AAAA queries separately,
/// whereas a pool serves both.
///
/// @param first the sets of type A, or else of the name's only type
/// @param ipv6 the sets of type AAAA, if the name also has sets of type A
record Route53Role(List<Route53RecordSet> first, List<Route53RecordSet> ipv6) {

  /// Groups the record sets of a name by role. If a type has no record set for a role, it uses the
  /// record sets of Route 53's fallback role.
  static NavigableMap<String, Route53Role> of(List<Route53RecordSet> sets) {
    var types = sets.stream().map(Route53RecordSet::type).distinct().sorted().toList();
    var roles = new TreeMap<String, Route53Role>();
    for (var set : sets) {
      roles.computeIfAbsent(
          set.role(),
          role ->
              new Route53Role(
                  answering(sets, types.getFirst(), role),
                  types.size() > 1 ? answering(sets, "AAAA", role) : List.of()));
    }
    return roles;
  }

  private static List<Route53RecordSet> answering(
      List<Route53RecordSet> sets, String type, String role) {
    for (var next : Route53RecordSet.fallbacks(role).toList()) {
      var found =
          sets.stream().filter(set -> set.type().equals(type) && set.role().equals(next)).toList();
      if (!found.isEmpty()) {
        return found;
      }
    }
    throw new IllegalArgumentException(
        "a steering policy must answer every client; add a record set of type %s with the CountryCode \"*\""
            .formatted(type));
  }

  List<Route53RecordSet> all() {
    return Stream.concat(first.stream(), ipv6.stream()).toList();
  }

  /// Whether the role needs a pool of host names. A weighted pool of addresses answers with only
  /// one address of a set.
  boolean needsHosts() {
    boolean isChoice = first.getFirst().isWeighted() && (first.size() > 1 || ipv6.size() > 1);
    return all().stream().anyMatch(set -> set.isAlias() || (isChoice && set.targets().size() > 1));
  }

  /// Returns the sets of type A, each with the targets of the AAAA set that has the same share of
  /// the answers. Returns empty if no host can stand for such a pair.
  Optional<List<Route53RecordSet>> paired() {
    if (ipv6.isEmpty()) {
      return Optional.of(first);
    }
    var open = new ArrayList<>(ipv6);
    var pairs = new ArrayList<Route53RecordSet>();
    for (var set : first) {
      var partner = open.stream().filter(other -> arePartners(set, other)).findFirst().orElse(null);
      if (partner == null) {
        return Optional.empty();
      }
      open.remove(partner);
      pairs.add(
          set.withTargets(
              Stream.concat(set.targets().stream(), partner.targets().stream())
                  .distinct()
                  .toList()));
    }
    return Optional.of(pairs);
  }

  private boolean arePartners(Route53RecordSet set, Route53RecordSet other) {
    return set.weight() * totalWeight(ipv6) == other.weight() * totalWeight(first)
        && set.isAlias() == other.isAlias()
        && (!set.isAlias() || set.targets().equals(other.targets()));
  }

  private static long totalWeight(List<Route53RecordSet> sets) {
    return sets.stream().mapToLong(Route53RecordSet::weight).sum();
  }
}
