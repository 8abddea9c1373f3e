package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.config.AddressSet;
import io.swarmdns.ctl.config.Requesters;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Grants that let others do what they might do at the old server, and nothing more.
///
/// @param wanted who may do it, by zone
/// @param others zones that the swarm has beside them
/// @param nodes of the swarm, who need no grants
/// @param notes is told of zones whose rights cannot be had in full, and why
record GrantPlan(
    Verb verb, Map<String, Requesters> wanted, Set<String> others, AddressSet nodes, Notes notes) {
  /// Takes what people should know.
  interface Notes {
    void add(String zone, String why);
  }

  /// As the swarm takes them.
  private static final int CONDITIONS_MAX = 1_000;

  /// What is not there yet.
  List<Grant> missing(List<Grant> there) {
    var granted = new HashSet<String>();
    wanted.forEach((zone, askers) -> {
      if (Condition.of(askers, nodes).stream().allMatch(who -> isGranted(who, zone, there))) {
        granted.add(zone);
      }
    });
    var below = ZonesBelow.of(wanted, others, granted, nodes, notes);
    var missing = new ArrayList<Grant>();
    below.exceptions().forEach((who, zones) -> missing.addAll(grants(who, zones, true, there)));
    byCondition(below.wanted())
        .forEach((who, zones) -> missing.addAll(grants(who, zones, false, there)));
    return missing;
  }

  private Map<Condition, List<String>> byCondition(Map<String, Requesters> askers) {
    var zones = new TreeMap<Condition, List<String>>();
    askers.forEach((zone, who) -> {
      if (!Condition.unsigned(who).equals(who.others())) {
        notes.add(zone, "a key that is refused where others are not cannot be said here");
      }
      Condition.of(who, nodes)
          .forEach(each -> zones.computeIfAbsent(each, _ -> new ArrayList<>()).add(zone));
    });
    return zones;
  }

  private boolean isGranted(Condition who, String zone, List<Grant> there) {
    return grants(who, List.of(zone), false, there).isEmpty();
  }

  private List<Grant> grants(
      Condition who, Collection<String> zones, boolean isException, List<Grant> there) {
    if (who.networks().size() > CONDITIONS_MAX) {
      zones.forEach(zone -> notes.add(zone, "too many networks for one grant"));
      return List.of();
    }
    var covering =
        there.stream()
            .filter(grant -> grant.getException() == isException && !UpdatePlan.isForSome(grant))
            .filter(grant -> grant.getVerbsList().contains(verb) && who.isWithin(grant))
            .toList();
    var missing =
        Names.topmost(zones).stream()
            .filter(zone -> covering.stream().noneMatch(grant -> isOf(grant, zone)))
            .toList();
    var grants = new ArrayList<Grant>();
    for (int at = 0; at < missing.size(); at += CONDITIONS_MAX) {
      grants.add(
          Grant.newBuilder()
              .addVerbs(verb)
              .addAllKeys(who.keys())
              .addAllNetworks(who.networks())
              .addAllZones(missing.subList(at, Math.min(missing.size(), at + CONDITIONS_MAX)))
              .setException(isException)
              .build());
    }
    return grants;
  }

  private static boolean isOf(Grant grant, String zone) {
    var zones = grant.getZonesList();
    return zones.isEmpty() || zones.contains(zone) || Names.above(zone).anyMatch(zones::contains);
  }
}
