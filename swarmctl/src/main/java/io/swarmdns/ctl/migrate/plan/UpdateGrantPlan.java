package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.UpdateAcl;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Plans the grants for dynamic updates that are limited to certain names or types. A grant for a
/// zone also applies to its child zones, so an imported rule is skipped if its grant would cover
/// names in a child zone.
///
/// @param known all zones, both imported and already in the cluster
record UpdateGrantPlan(Collection<String> known, AddressSet nodes, GrantPlan.Notes notes) {
  List<Grant> missing(List<LegacyZone> zones, List<Grant> existing) {
    var missing = new ArrayList<Grant>();
    for (var zone : zones) {
      for (var part : zone.updates().restricted()) {
        if (affectsSubzones(zone.origin(), part.records())) {
          notes.add(zone.origin(), "an update rule would also apply to a zone below this zone");
          if (part.records().getException()) {
            break; // the later grants rely on the exception
          }
          continue;
        }
        GrantCondition.noteInexact(part.requesters(), zone.origin(), notes);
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
        .anyMatch(zone -> affects(ZoneOrigins.origin(zone), records));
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

  /// Returns whether a grant is limited to certain names or types.
  static boolean isRestricted(Grant grant) {
    return grant.getNamesCount() + grant.getTreesCount() + grant.getTypesCount() > 0
        || grant.getKeyName()
        || grant.getKeyTree();
  }

  /// Describes the records that a grant is limited to, for display before a zone name. Returns an
  /// empty string for an unrestricted grant.
  static String records(Grant grant) {
    var names = new ArrayList<String>(grant.getNamesList());
    grant.getTreesList().forEach(tree -> names.add(tree + " and its subdomains"));
    if (grant.getKeyName()) {
      names.add("the key's name");
    }
    if (grant.getKeyTree()) {
      names.add("the key's name and its subdomains");
    }
    if (!isRestricted(grant)) {
      return "";
    }
    var types =
        grant.getTypesCount() == 0 ? "" : String.join(", ", grant.getTypesList()) + " records of ";
    return types + (names.isEmpty() ? "any name" : String.join(", ", names)) + " in ";
  }
}
