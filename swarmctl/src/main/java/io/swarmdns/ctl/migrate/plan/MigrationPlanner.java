package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.LegacyTsigKey;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.ListenCheck;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.SecondarySetting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds a [MigrationPlan] by comparing the old server's configuration with the cluster's state.
///
/// @param from the old server's address; if empty, a listen address from the old server's
///   configuration is used
/// @param key the TSIG key for transfers from the old server; if empty, a key that the old server
///   accepts is chosen
/// @param comparesSources whether zones from third servers are first compared with the old server
record MigrationPlanner(
    CommandSession session,
    LegacyServer server,
    ExistingClusterState cluster,
    Optional<RemoteServer> from,
    String key,
    boolean comparesSources) {
  private static final AddressSet LOOPBACK =
      AddressSet.network("127.0.0.0/8").or(AddressSet.network("::1"));

  private static final String UNREACHABLE_VIEW =
      "match-clients does not assign all nodes to this view, so they would transfer other"
          + " data: add a TSIG key to this view's match-clients and allow-transfer, exclude"
          + " the key from earlier views with !key NAME, and repeat the import; for a view with"
          + " match-destinations, repeat it with --from ADDRESS";

  MigrationPlan plan() throws InterruptedException {
    var remarks = server.remarks();
    var keys = new TsigKeyPlan(session, cluster.keys(), remarks);
    var usableKeys = usableKeys();
    var known = new HashSet<>(cluster.keys());
    usableKeys.forEach(each -> known.add(each.name()));
    known.removeAll(keys.conflictingKeys(usableKeys));
    var access = new LegacyTransferAccess(server, addresses(), cluster.hosts(), key, known);
    var zones = zones(access);
    if (server.program() != LegacyServer.Software.BIND) {
      var listening =
          AddressSet.union(server.addresses().stream().map(RemoteServer::host).toList());
      ListenCheck.check(listening.toString(), listening, zones, remarks);
    }
    notePublicParents(zones);
    var zonePlan = new ZoneTransferPlan(session, cluster, access, remarks, comparesSources);
    var arriving = zonePlan.steps(zones);
    var summary = summary();
    var steps = new ArrayList<>(keys.steps(summary.isAllMissing() ? List.of() : usableKeys));
    if (!summary.isAllMissing()) {
      steps.addAll(new ViewPlan(server, cluster).steps(session, known));
    }
    zones.stream()
        .filter(zone -> cluster.wronglyPublic(zone).isPresent())
        .forEach(zone -> steps.add(makePrivate(zone)));
    steps.addAll(arriving);
    steps.addAll(new AclPlan(zones, cluster, remarks).steps());
    new NotifyPlan(cluster, remarks).missing(zones).forEach(each -> steps.add(step(each)));
    zones.stream().filter(LegacyZone::isSigned).forEach(zone -> noteSignatures(zone, remarks));
    return new MigrationPlan(
        server.program(),
        summary,
        steps,
        remarks,
        new LegacyConfigSnippet(server.program(), cluster.nodes(), key),
        zonePlan.inaccessibleZones(zones),
        arriving.stream()
            .flatMap(step ->
                Stream.concat(
                    step.settings().getZonesList().stream().map(DeclaredZone::getName),
                    step.problems().keySet().stream()))
            .toList(),
        cluster.pendingZones(zones),
        server.isResolver() && !zones.isEmpty() ? UnboundConfig.text(zones, cluster.nodes()) : "");
  }

  /// Returns the old server's TSIG keys that the cluster accepts, and adds a note for each hmac-md5
  /// key.
  private List<LegacyTsigKey> usableKeys() {
    var advice =
        cluster.allowsHmacMd5()
            ? "replace it with an hmac-sha256 key on both sides"
            : "the key is skipped; create a new key for both sides, or run swarmctl key hmac-md5 allow and repeat the import";
    server.keys().stream()
        .filter(LegacyTsigKey::isHmacMd5)
        .forEach(each ->
            server
                .remarks()
                .add(
                    each.place(),
                    "TSIG key " + each.name() + " uses hmac-md5, which is obsolete: " + advice));
    return server.keys().stream()
        .filter(each -> cluster.allowsHmacMd5() || !each.isHmacMd5())
        .toList();
  }

  private ZoneSummary summary() {
    var skipped = server.remarks().skipped(Effect.ZONE).keySet();
    var importable =
        server.zones().stream()
            .map(LegacyZone::origin)
            .filter(origin -> !skipped.contains(origin))
            .collect(Collectors.toSet());
    var present =
        Stream.concat(importable.stream(), skipped.stream())
            .filter(cluster.zones()::containsKey)
            .collect(Collectors.toSet());
    return new ZoneSummary(importable, skipped, present);
  }

  /// Returns the zones to import, without any settings that need an unavailable TSIG key. Zones
  /// that the old server transfers from this cluster are left out.
  private List<LegacyZone> zones(LegacyTransferAccess access) throws InterruptedException {
    var known = access.knownKeys();
    var zones = new ArrayList<LegacyZone>();
    for (var zone : server.zones()) {
      zone.keys().filter(name -> !known.contains(name)).forEach(name -> noteMissingKey(zone, name));
      var usable = zone.retainKeys(known);
      if (isSecondaryOfCluster(zone)) {
        noteSecondaryOfCluster(zone);
      } else if (usable.isEmpty()) {
        skip(zone, "all primary servers of the zone need a TSIG key that is not available");
      } else if (zone.primaries().isEmpty() && access.route(usable.get()).isEmpty()) {
        skip(zone, UNREACHABLE_VIEW);
      } else if (cluster
          .wronglyPublic(zone)
          .filter(it -> it.getPrimariesCount() == 0)
          .isPresent()) {
        skip(
            zone,
            "the old server restricts queries, but the cluster has a public primary zone with this name: run swarmctl zone set ZONE --private, and repeat the import");
      } else {
        zones.add(usable.get());
        noteViewByAddress(usable.get(), access);
      }
    }
    return zones;
  }

  /// The plan knows only the nodes' listen addresses, which can differ from their source addresses.
  private void noteViewByAddress(LegacyZone zone, LegacyTransferAccess access) {
    if (zone.primaries().isEmpty()
        && !access.route(zone).orElseThrow().sources().equals(AddressSet.ALL)) {
      var text =
          "BIND selects the view by source address, and this plan assumes that the nodes send from "
              + cluster.hosts()
              + ": check transfers.source-addresses and any NAT, or select the view by TSIG key";
      server.remarks().add(zone.place(), text);
    }
  }

  private void notePublicParents(List<LegacyZone> zones) {
    var open =
        zones.stream()
            .filter(zone -> !zone.isPrivate())
            .map(LegacyZone::origin)
            .collect(Collectors.toSet());
    zones.stream()
        .filter(zone ->
            zone.isPrivate() && ZoneHierarchy.ancestors(zone.origin()).anyMatch(open::contains))
        .forEach(zone ->
            server
                .remarks()
                .warn(
                    zone.place(),
                    "clients that may not query a private zone are answered from its public parent instead of being refused,"
                        + " so any records that the parent has inside it become public; the import lists them after the transfers"));
  }

  private static MigrationStep makePrivate(LegacyZone zone) {

    return MigrationStep.of(
        "make the existing zone " + zone.origin() + " private",
        Declarations.newBuilder()
            .addZones(DeclaredZone.newBuilder().setName(zone.origin()).setPrivate(true)));
  }

  private void skip(LegacyZone zone, String reason) {
    server.remarks().skipZone(zone.place(), zone.origin(), reason);
  }

  private void noteSecondaryOfCluster(LegacyZone zone) {
    if (cluster.zones().containsKey(zone.origin()) || zone.isCatalog()) {
      var text = "zones that the old server transfers from this cluster are left unchanged";
      server.remarks().add(zone.place(), text);
    } else {
      skip(zone, "the old server transfers the zone from this cluster, which does not have it");
    }
  }

  private boolean isSecondaryOfCluster(LegacyZone zone) {
    return !zone.primaries().isEmpty()
        && zone.primaries().stream().allMatch(peer -> peer.host().isWithin(cluster.hosts()));
  }

  private void noteMissingKey(LegacyZone zone, String key) {
    server
        .remarks()
        .add(
            zone.place(),
            "TSIG key "
                + key
                + " is not available: this zone's settings that need the key are skipped");
  }

  /// Returns the addresses at which the nodes can contact the old server. A loopback address from
  /// the configuration is used only if all nodes also have loopback addresses.
  private List<RemoteServer> addresses() {
    var listening =
        server.addresses().stream()
            .filter(address -> !address.ip().isAnyLocalAddress())
            .filter(address ->
                !address.host().isWithin(LOOPBACK) || cluster.hosts().isWithin(LOOPBACK));
    var addresses = from.map(List::of).orElseGet(listening::toList);
    if (addresses.isEmpty()
        && server.zones().stream().anyMatch(zone -> zone.primaries().isEmpty())) {
      throw CommandFailure.usage(
          "the configuration has no address at which the nodes can reach the"
              + " old server: specify one, for example --from 192.0.2.1");
    }
    return addresses;
  }

  private static MigrationStep step(SecondarySetting setting) {
    return MigrationStep.of(
        NotifyPlan.text(setting), Declarations.newBuilder().addSecondaries(setting));
  }

  private static void noteSignatures(LegacyZone zone, ImportNotes remarks) {
    remarks.add(
        zone.place(),
        "signed zones are transferred without their private keys, so the"
            + " cluster cannot renew their signatures: when you release such a"
            + " zone, import its keys with swarmctl dnssec import");
  }
}
