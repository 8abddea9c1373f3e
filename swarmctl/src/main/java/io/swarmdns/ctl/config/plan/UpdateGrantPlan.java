package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.config.AddressSet;
import io.swarmdns.ctl.config.ImportNotes;
import io.swarmdns.ctl.config.LegacyZone;
import io.swarmdns.ctl.config.UpdateAcl;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Grants for updates of some records. They hold below the zone, too: so they are left out where
/// that has other zones with such names.
///
/// @param known all zones, those of the swarm as well
record UpdateGrantPlan(Collection<String> known, AddressSet nodes, ImportNotes remarks) {
  List<Grant> missing(List<LegacyZone> zones, List<Grant> existing) {
    var missing = new ArrayList<Grant>();
    for (var zone : zones) {
      for (var part : zone.updates().restricted()) {
        if (affectsSubzones(zone.origin(), part.records())) {
          remarks.add(
              zone.place(),
              "rules for updates that would hold for zones below this one, too, are left out");
          continue;
        }
        grants(zone, part).stream()
            .filter(grant -> existing.stream().noneMatch(each -> isSame(each, grant)))
            .forEach(missing::add);
      }
    }
    return missing;
  }

  private boolean affectsSubzones(String origin, Grant records) {
    return known.stream()
        .filter(zone -> ZoneHierarchy.ancestors(zone).anyMatch(origin::equals))
        .anyMatch(zone -> affects(zone, records));
  }

  private static boolean affects(String zone, Grant records) {
    boolean isAnywhere = records.getNamesCount() + records.getTreesCount() == 0;
    return isAnywhere
        || records.getNamesList().stream().anyMatch(name -> isWithin(name, zone))
        || records.getTreesList().stream()
            .anyMatch(tree -> isWithin(tree, zone) || isWithin(zone, tree));
  }

  private static boolean isWithin(String name, String other) {
    return name.equals(other) || ZoneHierarchy.ancestors(name).anyMatch(other::equals);
  }

  private List<Grant> grants(LegacyZone zone, UpdateAcl.RestrictedRule part) {
    return GrantCondition.of(part.requesters(), nodes).stream()
        .map(who ->
            part.records().toBuilder()
                .addVerbs(Verb.UPDATE)
                .addZones(zone.origin())
                .addAllKeys(who.keys())
                .addAllNetworks(who.networks())
                .build())
        .toList();
  }

  private static boolean isSame(Grant existing, Grant wanted) {
    return existing.toBuilder().clearCreatedMillis().build().equals(wanted);
  }

  /// Whether a grant is for some records only.
  static boolean isRestricted(Grant grant) {
    return grant.getNamesCount() + grant.getTreesCount() + grant.getTypesCount() > 0
        || grant.getKeyName()
        || grant.getKeyTree();
  }

  /// For people: which records; empty: all.
  static String records(Grant grant) {
    var names = new ArrayList<String>(grant.getNamesList());
    grant.getTreesList().forEach(tree -> names.add("all below " + tree));
    if (grant.getKeyName()) {
      names.add("the name of the key");
    }
    if (grant.getKeyTree()) {
      names.add("all below the name of the key");
    }
    if (!isRestricted(grant)) {
      return "";
    }
    var types = grant.getTypesCount() == 0 ? "" : String.join(", ", grant.getTypesList()) + " of ";
    return types + (names.isEmpty() ? "every name" : String.join(", ", names)) + " in ";
  }
}
