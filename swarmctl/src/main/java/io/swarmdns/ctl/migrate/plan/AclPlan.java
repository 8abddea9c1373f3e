package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Grant.Verb;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/// Plans the grants for queries, zone transfers, NOTIFY and dynamic updates.
record AclPlan(List<LegacyZone> zones, ExistingClusterState cluster, ImportNotes remarks) {
  List<MigrationStep> steps() {
    var grants = new ArrayList<Grant>();
    var restricted = zones.stream().filter(LegacyZone::isPrivate).toList();
    restricted.forEach(this::notePrivateRoot);
    grants.addAll(grants(restricted, Verb.QUERY, Effect.ZONE, LegacyZone::mayQuery));
    grants.addAll(grants(zones, Verb.TRANSFER, Effect.TRANSFER_GRANTS, LegacyZone::mayTransfer));
    grants.addAll(
        grants(
            zones.stream().filter(zone -> !zone.primaries().isEmpty()).toList(),
            Verb.NOTIFY,
            Effect.NOTIFY_GRANTS,
            AclPlan::mayNotify));
    grants.addAll(
        grants(zones, Verb.UPDATE, Effect.UPDATE_GRANTS, zone -> zone.updates().unrestricted()));
    var known = new HashSet<>(cluster.zones().keySet());
    zones.forEach(zone -> known.add(zone.origin()));
    var updatable = zones.stream().filter(zone -> !isSkipped(zone, Effect.UPDATE_GRANTS)).toList();
    grants.addAll(
        new UpdateGrantPlan(known, cluster.hosts(), notes(Verb.UPDATE))
            .missing(updatable, cluster.grants()));
    return grants.stream().map(AclPlan::step).toList();
  }

  private void notePrivateRoot(LegacyZone zone) {
    if (ZoneOrigins.origin(zone.origin()).equals(".")) {
      remarks.add(
          zone.place(),
          "a grant for . covers a private root zone only with --include-private, which also covers all other private zones of the view: add its grants with swarmctl grant");
    }
  }

  private boolean isSkipped(LegacyZone zone, Effect grants) {
    return remarks.skipped(grants).containsKey(zone.origin());
  }

  /// Returns the clients that need a NOTIFY grant. A zone's primary servers do not need a grant to
  /// send NOTIFY.
  private static Requesters mayNotify(LegacyZone zone) {
    var primaries =
        zone.primaries().stream().map(RemoteServer::host).reduce(AddressSet.NONE, AddressSet::or);
    return zone.mayNotify().isWithin(Requesters.from(primaries))
        ? Requesters.NOBODY
        : zone.mayNotify();
  }

  private List<Grant> grants(
      List<LegacyZone> theirs, Verb verb, Effect kind, Function<LegacyZone, Requesters> may) {
    var wanted = new TreeMap<String, Requesters>();
    var restricted = new TreeMap<String, Requesters>();
    for (var zone : theirs) {
      wanted.put(zone.origin(), isSkipped(zone, kind) ? Requesters.NOBODY : may.apply(zone));
      if (verb == Verb.UPDATE && !isSkipped(zone, kind)) {
        restricted.put(zone.origin(), zone.updates().restrictedClients());
      }
    }
    var others = new HashSet<>(cluster.zones().keySet());
    others.removeAll(wanted.keySet());
    var privateZones = cluster.privateZones(zones);
    if (verb == Verb.QUERY) {
      others.retainAll(privateZones); // query grants and exceptions do not affect public zones
    }
    var exempt = verb == Verb.QUERY ? AddressSet.NONE : cluster.hosts();
    var grants =
        new GrantPlan(verb, wanted, restricted, others, privateZones, exempt, notes(verb))
            .missing(cluster.grants());
    var conflicts = new ExistingGrantConflicts(cluster, privateZones, verb, grants, remarks);
    theirs.forEach(
        zone -> conflicts.report(zone, wanted.getOrDefault(zone.origin(), Requesters.NOBODY)));
    return grants;
  }

  private GrantPlan.Notes notes(Verb verb) {
    var places = new TreeMap<String, ConfigLocation>();
    zones.forEach(zone -> places.put(zone.origin(), zone.place()));
    return (zone, why) -> {
      var place = places.get(zone);
      if (place != null) {
        remarks.add(place, denial(verb, zone, why));
      }
    };
  }

  static String denial(Verb verb, String zone, String why) {
    return "some clients that may %s%s on the old server will be denied here: %s"
        .formatted(verbText(verb), zone, why);
  }

  static String verbText(Verb verb) {
    return switch (verb) {
      case TRANSFER -> "transfer ";
      case NOTIFY -> "send NOTIFY for ";
      case UPDATE -> "update ";
      case QUERY -> "query ";
      case VERB_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalArgumentException(verb.name());
    };
  }

  private static MigrationStep step(Grant grant) {
    var who = new GrantCondition(grant.getKeysList(), grant.getNetworksList());
    var text =
        grant.getException()
            ? who.equals(GrantCondition.EVERYBODY)
                ? "allow no client to "
                : "do not allow " + who.text() + " to "
            : "allow " + who.text() + " to ";
    return MigrationStep.of(
        text
            + verbText(grant.getVerbs(0))
            + UpdateGrantPlan.records(grant)
            + ZoneHierarchy.abbreviate(grant.getZonesList()),
        Declarations.newBuilder().addGrants(grant));
  }
}
