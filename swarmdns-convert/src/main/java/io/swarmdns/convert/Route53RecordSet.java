package io.swarmdns.convert;

import io.swarmdns.zone.steer.CountryCodes;
import io.swarmdns.zone.steer.Target;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A record set with a routing policy. Route 53 selects one set for each type, and answers with all
/// of its values.
///
/// @param type A, AAAA or CNAME
/// @param policy the field that defines the routing policy
/// @param role `primary`, `secondary`, `default` or the condition of a rule; each role becomes a
///   pool
/// @param check describes the health check; empty if there is none
record Route53RecordSet(
    int line,
    String type,
    String policy,
    String role,
    int weight,
    int ttlSeconds,
    List<Target> targets,
    boolean isAlias,
    String check) {

  /// Returns a role and the roles that Route 53 tries after it. It prefers the smallest matching
  /// area.
  static Stream<String> fallbacks(String role) {
    var country =
        role.startsWith("country") || role.startsWith("subdivision")
            ? role.split("[=-]", -1)[1]
            : "";
    return Stream.of(
            role,
            "country=" + country,
            "continent=" + CountryCodes.continent(country),
            "default",
            "primary",
            "secondary")
        .distinct();
  }

  boolean isWeighted() {
    return policy.equals("Weight");
  }

  String values() {
    return targets.stream().map(Target::host).collect(Collectors.joining(" "));
  }

  Route53RecordSet withTargets(List<Target> others) {
    return new Route53RecordSet(
        line, type, policy, role, weight, ttlSeconds, others, isAlias, check);
  }
}
