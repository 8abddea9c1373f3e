package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.migrate.LegacyZone.TransferCheck;
import io.swarmdns.ctl.migrate.RemoteServer;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.DeclaredZone;
import io.swarmdns.proto.FollowPrimariesRequest;
import io.swarmdns.proto.PrimarySource.Trust;
import io.swarmdns.proto.ZoneSetup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Plans the server from which each imported zone is transferred. A primary zone of the old server
/// is transferred from the old server. A secondary zone is transferred from that zone's own primary
/// servers.
record ZoneTransferPlan(
    CommandSession session,
    ExistingClusterState cluster,
    LegacyTransferAccess access,
    ImportNotes remarks,
    boolean comparesSources) {
  private static final String NO_ROUTE =
      "the nodes cannot compare them with the old server's copies; give its address with --from and a TSIG key"
          + " for each view, or use --no-compare if the primary servers have no views";

  /// Returns one step for each set of primary servers, and one step for each catalog zone.
  List<MigrationStep> steps(List<LegacyZone> zones) throws InterruptedException {
    var bySource = new LinkedHashMap<ZonePrimaries, List<LegacyZone>>();
    var catalogs = new ArrayList<MigrationStep>();
    for (var zone : zones) {
      var source = source(zone);
      if (zone.isCatalog() && !cluster.catalogs().contains(zone.origin())) {
        catalogs.add(catalog(zone, source));
      } else if (!zone.isCatalog() && isMissing(zone, source)) {
        bySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(zone);
      }
    }
    var steps = new ArrayList<MigrationStep>();
    bySource.forEach((source, theirs) -> steps.add(step(source, theirs)));
    steps.addAll(catalogs);
    return steps;
  }

  private ZonePrimaries source(LegacyZone zone) {
    if (zone.primaries().isEmpty()) {
      var route = access.route(zone).orElseThrow();
      if (!access.nodes().isWithin(zone.mayQuery().addressesFor(route.key()))) {
        remarks.add(
            zone.place(),
            "the nodes must query the SOA record before a transfer: on the old server, allow them to query these zones");
      }
      return new ZonePrimaries(
          List.of(route.address().address()), route.key(), Optional.empty(), Set.of());
    }
    var peers = zone.primaries();
    remarks.add(
        zone.place(),
        "the primary servers of secondary zones must also allow transfers to the"
            + " nodes ("
            + access.nodes()
            + ") and send them NOTIFY"
            + (comparesSources
                ? "; a zone is imported only if it arrives as the old server serves it"
                : ""));
    if (!peers.stream()
        .allMatch(peer -> ZonePrimaries.hasSameCredentials(peers.getFirst(), peer))) {
      remarks.add(
          zone.place(),
          "all primary servers of a zone must use the same TSIG key and TLS"
              + " settings: servers that differ from the first one are skipped");
    }
    return ZonePrimaries.of(peers, zone.transferChecks());
  }

  private boolean isMissing(LegacyZone zone, ZonePrimaries source) throws InterruptedException {
    var existing = cluster.zones().get(zone.origin());
    if (existing == null) {
      return !ExistingClusterState.awaitsFirstTransfer(session, zone.origin());
    }
    if (existing.getPrivate() && !zone.isPrivate()) {
      remarks.add(
          zone.place(),
          "zones that are private in the cluster stay private; to publish one, run: swarmctl zone set ZONE --public");
    }
    if (!existing.getPrimariesList().containsAll(source.addresses())) {
      remarks.add(
          zone.place(),
          "zones that already exist in the cluster are left unchanged; to transfer one"
              + " from another server, run: swarmctl zone follow ZONE --from ADDRESS");
    }
    return false;
  }

  private MigrationStep step(ZonePrimaries source, List<LegacyZone> zones) {
    var names =
        zones.stream().map(zone -> zone.origin() + (zone.isPrivate() ? " (private)" : "")).toList();
    return step(
        "transfer from " + source.text() + ": " + ZoneHierarchy.abbreviate(names), source, zones);
  }

  private MigrationStep catalog(LegacyZone zone, ZonePrimaries source) {
    return step(
        "transfer all member zones of catalog " + zone.origin() + " from " + source.text(),
        source,
        List.of(zone));
  }

  private MigrationStep step(String text, ZonePrimaries source, List<LegacyZone> zones) {
    var settings = Declarations.newBuilder();
    var problems = new LinkedHashMap<String, String>();
    for (var zone : zones) {
      var declared = DeclaredZone.newBuilder().setName(zone.origin());
      var primaries =
          declared
              .getPrimariesBuilder()
              .setCatalog(zone.isCatalog())
              .setSource(
                  source
                      .request()
                      .setSetup(ZoneSetup.newBuilder().setPublic(!zone.isPrivate()))
                      .addAllUpdateKeys(
                          zone.isCatalog()
                              ? List.of()
                              : new UpdateForwardingPlan(access, zone).keys()));
      // A third server may have views, and give the nodes other data than the old server.
      if (!zone.primaries().isEmpty() && comparesSources) {
        var route = access.route(zone);
        if (route.isEmpty()) {
          remarks.warn(
              zone.place(), "these secondary zones will not be imported, because " + NO_ROUTE);
          problems.put(
              zone.origin(),
              "not imported: it cannot be compared with the old server; see the warnings of the plan");
          continue;
        }
        primaries.setCompareWith(route.get().address().address()).setCompareKey(route.get().key());
      }
      settings.addZones(zone.isPrivate() ? declared.setPrivate(true) : declared);
    }
    return new MigrationStep(text, settings.build(), problems);
  }

  /// Returns the zones for which the old server does not yet allow transfers to the nodes, or does
  /// not yet send them NOTIFY.
  List<String> inaccessibleZones(List<LegacyZone> zones) {
    return zones.stream()
        .filter(zone -> zone.primaries().isEmpty())
        .filter(zone ->
            !access.allows(zone, access.route(zone).orElseThrow()) || !access.notifiesCluster(zone))
        .map(LegacyZone::origin)
        .toList();
  }

  /// The primary servers of a zone. In SwarmDNS they share one TSIG key and one TLS authentication
  /// setting.
  private record ZonePrimaries(
      List<String> addresses, String key, Optional<Trust> trust, Set<TransferCheck> checks) {
    private static final int ADDRESSES_MAX = 8;

    /// Selects the servers that have the same TSIG key and TLS setting as the first server.
    static ZonePrimaries of(List<RemoteServer> peers, Set<TransferCheck> checks) {
      var first = peers.getFirst();
      return new ZonePrimaries(
          peers.stream()
              .filter(peer -> hasSameCredentials(first, peer))
              .limit(ADDRESSES_MAX)
              .map(RemoteServer::address)
              .toList(),
          first.key(),
          first.trust(),
          checks);
    }

    static boolean hasSameCredentials(RemoteServer first, RemoteServer other) {
      return other.key().equals(first.key()) && other.trust().equals(first.trust());
    }

    FollowPrimariesRequest.Builder request() {
      var request =
          FollowPrimariesRequest.newBuilder()
              .addAllAddresses(addresses)
              .setKey(key)
              .setZonemd(checks.contains(TransferCheck.ZONEMD))
              .setValidateDnssec(checks.contains(TransferCheck.DNSSEC));
      trust.ifPresent(request::setTrust);
      return request;
    }

    /// Describes the primary servers for display.
    String text() {
      return ZoneHierarchy.abbreviate(
              addresses.stream().map(address -> address.replaceFirst(":53$", "")).toList())
          + (key.isEmpty() ? "" : " with key " + key)
          + (trust.isPresent() ? " over TLS" : "")
          + (checks.contains(TransferCheck.ZONEMD) ? ", verifying ZONEMD" : "")
          + (checks.contains(TransferCheck.DNSSEC) ? ", validating DNSSEC" : "");
    }
  }
}
