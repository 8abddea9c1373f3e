package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.config.AddressSet;
import io.swarmdns.ctl.config.ImportNotes;
import io.swarmdns.ctl.config.LegacyServer;
import io.swarmdns.ctl.config.LegacyZone;
import io.swarmdns.ctl.config.RemoteServer;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.SecondarySetting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Compares what the old server does with what the swarm does.
///
/// @param from the old server's address; not there: what its configuration says
/// @param key that nodes are to sign with; empty: one that the old server takes
record MigrationPlanner(
    CommandSession session,
    LegacyServer server,
    ExistingClusterState cluster,
    Optional<RemoteServer> from,
    String key) {
  private static final AddressSet LOOPBACK =
      AddressSet.network("127.0.0.0/8").or(AddressSet.network("::1"));

  MigrationPlan plan() throws InterruptedException {
    var remarks = server.remarks();
    var keys = new TsigKeyPlan(session, cluster.keys(), remarks);
    var zones = zones(keys.conflictingKeys(server.keys()));
    boolean isAsked = zones.stream().anyMatch(zone -> zone.primaries().isEmpty());
    var zonePlan =
        new ZoneTransferPlan(
            session,
            cluster,
            isAsked ? Optional.of(address()) : Optional.empty(),
            new LegacyTransferAccess(server.program(), cluster.hosts(), key),
            remarks);
    var arriving = zonePlan.steps(zones);
    var steps = new ArrayList<>(keys.steps(server.keys()));
    steps.addAll(arriving);
    steps.addAll(new AclPlan(zones, cluster, remarks).steps());
    new NotifyPlan(cluster, remarks).missing(zones).forEach(each -> steps.add(step(each)));
    zones.stream().filter(LegacyZone::isSigned).forEach(zone -> noteSignatures(zone, remarks));
    return new MigrationPlan(
        server.program(),
        steps,
        remarks,
        new LegacyConfigSnippet(server.program(), cluster.nodes(), key),
        zonePlan.inaccessibleZones(zones),
        arriving.stream()
            .flatMap(step -> step.tasks().stream())
            .map(MigrationStep.Task::subject)
            .toList(),
        cluster.pendingZones(zones));
  }

  /// Without what needs keys that nobody has, and what comes from here.
  ///
  /// @param different names of keys that are others here
  private List<LegacyZone> zones(Set<String> different) {
    var known = new HashSet<>(cluster.keys());
    server.keys().forEach(each -> known.add(TsigKeyPlan.name(each)));
    known.removeAll(different);
    var zones = new ArrayList<LegacyZone>();
    for (var zone : server.zones()) {
      zone.keys().filter(name -> !known.contains(name)).forEach(name -> noteMissingKey(zone, name));
      if (isSecondaryOfCluster(zone)) {
        server.remarks().add(zone.place(), "zones that the old server has from these nodes stay");
      } else {
        zone.retainKeys(known).ifPresent(zones::add);
      }
    }
    return zones;
  }

  private boolean isSecondaryOfCluster(LegacyZone zone) {
    return !zone.primaries().isEmpty()
        && zone.primaries().stream().allMatch(peer -> peer.host().isWithin(cluster.hosts()));
  }

  private void noteMissingKey(LegacyZone zone, String key) {
    server
        .remarks()
        .add(zone.place(), "key " + key + " is not there: what needs it is left out for this zone");
  }

  /// Where the old server is to be asked. Loopback is right only where all nodes are on it, too.
  private RemoteServer address() {
    return from.or(() ->
            server.addresses().stream()
                .filter(address -> !address.ip().isAnyLocalAddress())
                .filter(address ->
                    !address.host().isWithin(LOOPBACK) || cluster.hosts().isWithin(LOOPBACK))
                .findFirst())
        .orElseThrow(() ->
            CommandFailure.usage(
                "the configuration does not say where nodes reach the old server: say it, such as"
                    + " --from 192.0.2.1"));
  }

  private static MigrationStep step(SecondarySetting setting) {
    return MigrationStep.of(
        NotifyPlan.text(setting),
        admin -> {
          admin.addSecondary(setting);
          return "";
        });
  }

  private static void noteSignatures(LegacyZone zone, ImportNotes remarks) {
    remarks.add(
        zone.place(),
        "signed zones come with their signatures, which nobody here renews: sign them elsewhere"
            + " before you release them");
  }
}
