package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import java.util.List;
import java.util.Set;

/// Notes where the cluster's existing ACL makes the access to an imported zone differ from the old
/// server's. The import never revokes a grant or an exception.
///
/// @param planned the grants and exceptions that the import adds for this operation
record ExistingGrantConflicts(
    ExistingClusterState cluster,
    Set<String> privateZones,
    Verb verb,
    List<Grant> planned,
    ImportNotes remarks) {
  /// @param wanted the clients that the old server allows
  void report(LegacyZone zone, Requesters wanted) {
    var nodes = Requesters.from(cluster.hosts());
    var denied = clients(cluster.grants().stream().filter(Grant::getException).toList(), zone);
    if (!wanted.minus(nodes).and(denied).isNobody()) {
      remarks.add(
          zone.place(),
          AclPlan.denial(verb, zone.origin(), "an existing exception overrides their grant")
              + "; see swarmctl grants");
    }
    var allowed = clients(cluster.grants().stream().filter(g -> !g.getException()).toList(), zone);
    var excess = allowed.minus(denied).minus(nodes).minus(wanted);
    if (!excess.isNobody()
        && !excess.isWithin(clients(planned.stream().filter(Grant::getException).toList(), zone))) {
      remarks.add(
          zone.place(),
          "existing grants allow more clients to "
              + AclPlan.verbText(verb)
              + "these zones than the old server does; see swarmctl grants");
    }
  }

  private Requesters clients(List<Grant> grants, LegacyZone zone) {
    return grants.stream()
        .filter(grant -> grant.getVerbsList().contains(verb))
        .filter(grant -> !UpdateGrantPlan.isRestricted(grant))
        .filter(grant -> GrantPlan.covers(grant, zone.origin(), privateZones))
        .map(grant -> new GrantCondition(grant.getKeysList(), grant.getNetworksList()))
        .map(GrantCondition::toRequesters)
        .reduce(Requesters.NOBODY, Requesters::or);
  }
}
