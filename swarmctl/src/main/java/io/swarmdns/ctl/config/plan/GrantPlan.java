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
  List<Grant> missing(List<Grant> existing) {
    var granted = new HashSet<String>();
    wanted.forEach((zone, requesters) -> {
      if (GrantCondition.of(requesters, nodes).stream()
          .allMatch(who -> isGranted(who, zone, existing))) {
        granted.add(zone);
      }
    });
    var below = SubzoneExceptions.of(wanted, others, granted, nodes, notes);
    var missing = new ArrayList<Grant>();
    below.exceptions().forEach((who, zones) -> missing.addAll(grants(who, zones, true, existing)));
    byCondition(below.wanted())
        .forEach((who, zones) -> missing.addAll(grants(who, zones, false, existing)));
    return missing;
  }

  private Map<GrantCondition, List<String>> byCondition(Map<String, Requesters> requesters) {
    var zones = new TreeMap<GrantCondition, List<String>>();
    requesters.forEach((zone, who) -> {
      if (!GrantCondition.unsigned(who).equals(who.others())) {
        notes.add(zone, "a key that is refused where others are not cannot be said here");
      }
      GrantCondition.of(who, nodes)
          .forEach(each -> zones.computeIfAbsent(each, _ -> new ArrayList<>()).add(zone));
    });
    return zones;
  }

  private boolean isGranted(GrantCondition who, String zone, List<Grant> existing) {
    return grants(who, List.of(zone), false, existing).isEmpty();
  }

  private List<Grant> grants(
      GrantCondition who, Collection<String> zones, boolean isException, List<Grant> existing) {
    if (who.networks().size() > CONDITIONS_MAX) {
      zones.forEach(zone -> notes.add(zone, "too many networks for one grant"));
      return List.of();
    }
    var covering =
        existing.stream()
            .filter(grant ->
                grant.getException() == isException && !UpdateGrantPlan.isRestricted(grant))
            .filter(grant -> grant.getVerbsList().contains(verb) && who.isWithin(grant))
            .toList();
    var missing =
        ZoneHierarchy.topmost(zones).stream()
            .filter(zone -> covering.stream().noneMatch(grant -> covers(grant, zone)))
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

  private static boolean covers(Grant grant, String zone) {
    var zones = grant.getZonesList();
    return zones.isEmpty()
        || zones.contains(zone)
        || ZoneHierarchy.ancestors(zone).anyMatch(zones::contains);
  }
}
