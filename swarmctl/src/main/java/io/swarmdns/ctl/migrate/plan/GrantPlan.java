package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Plans the grants for one operation, such as zone transfer, when another DNS server's
/// configuration is imported. The grants never allow more than that old server did.
///
/// @param wanted for each imported zone, the clients that the old server allows
/// @param restricted for some zones, the clients that may update certain records only
/// @param others the cluster's zones that are not part of the import
/// @param privateZones the zones that a grant covers only if it names them
/// @param nodes the addresses of the cluster's nodes, which need no grants
/// @param notes receives the zones for which the ACL cannot be fully converted
record GrantPlan(
    Verb verb,
    Map<String, Requesters> wanted,
    Map<String, Requesters> restricted,
    Set<String> others,
    Set<String> privateZones,
    AddressSet nodes,
    Notes notes) {
  /// Receives the name of each zone with an ACL that cannot be fully converted to grants, and the
  /// reason.
  interface Notes {
    void add(String zone, String why);
  }

  /// The maximum number of networks, and of zones, that the cluster accepts in one grant.
  static final int CONDITIONS_MAX = 1_000;

  /// Returns the required grants and exceptions that the existing grants do not cover.
  List<Grant> missing(List<Grant> existing) {
    var granted = new HashSet<String>();
    wanted.forEach((zone, requesters) -> {
      // The widest grant covers even the keys that the ACL rejects, which then get an exception.
      var widest = requesters.or(Requesters.from(requesters.others()));
      if (GrantCondition.of(widest, nodes).stream()
          .allMatch(who -> isGranted(who, zone, existing))) {
        granted.add(zone);
      }
    });
    var below = SubzoneExceptions.of(this, granted);
    var missing = new ArrayList<Grant>();
    below.exceptions().forEach((who, zones) -> missing.addAll(grants(who, zones, true, existing)));
    byCondition(below.wanted())
        .forEach((who, zones) -> missing.addAll(grants(who, zones, false, existing)));
    return missing;
  }

  private Map<GrantCondition, List<String>> byCondition(Map<String, Requesters> requesters) {
    var zones = new TreeMap<GrantCondition, List<String>>();
    requesters.forEach((zone, who) -> {
      GrantCondition.noteInexact(who, zone, notes);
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
    var covering =
        existing.stream()
            .filter(grant ->
                grant.getException() == isException && !UpdateGrantPlan.isRestricted(grant))
            .filter(grant -> grant.getVerbsList().contains(verb) && who.isWithin(grant))
            .toList();
    var missing =
        ZoneHierarchy.topmost(zones, isException ? Set.of() : privateZones).stream()
            .filter(zone -> covering.stream().noneMatch(grant -> covers(grant, zone, privateZones)))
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

  static boolean covers(Grant grant, String zone, Set<String> privateZones) {
    boolean includesPrivate = grant.getException() || grant.getIncludePrivate();
    return ZoneHierarchy.covers(
        grant.getZonesList(), zone, includesPrivate ? Set.of() : privateZones);
  }
}
