package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.ZoneListPager;
import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.LegacyZone;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.peer.NodeDnsAddress;
import io.swarmdns.proto.CatalogInfo;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListCatalogsRequest;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.SecondarySetting;
import io.swarmdns.proto.SecondaryStatus;
import io.swarmdns.proto.SharedKeyInfo;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The cluster's state before the import.
///
/// @param zones the zones, by name
/// @param catalogs the names of the catalog zones that the cluster consumes
/// @param nodes the DNS addresses of the nodes; only literal IP addresses are included
record ExistingClusterState(
    Map<String, ZoneInfo> zones,
    Set<String> keys,
    boolean allowsHmacMd5,
    List<Grant> grants,
    List<SecondarySetting> secondaries,
    Set<String> catalogs,
    List<NodeDnsAddress> nodes) {
  private static final int PAGE_SIZE = 10_000;

  static ExistingClusterState fetch(CommandSession session) throws InterruptedException {
    var cluster = session.cluster();
    var keys = cluster.call(admin -> admin.listKeys(ListKeysRequest.getDefaultInstance()));
    var grants = cluster.call(admin -> admin.listGrants(ListGrantsRequest.getDefaultInstance()));
    var secondaries =
        cluster.call(admin -> admin.listSecondaries(ListSecondariesRequest.getDefaultInstance()));
    var catalogs =
        cluster.call(admin -> admin.listCatalogs(ListCatalogsRequest.getDefaultInstance()));
    var status = cluster.call(admin -> admin.getStatus(StatusRequest.getDefaultInstance()));
    return new ExistingClusterState(
        zones(session),
        keys.getKeysList().stream().map(SharedKeyInfo::getName).collect(Collectors.toSet()),
        keys.getHmacMd5Allowed(),
        grants.getGrantsList().stream().map(GrantInfo::getGrant).toList(),
        secondaries.getSecondariesList().stream()
            .filter(each -> !each.getOfNsRecords() && !each.getOfMetadata())
            .map(SecondaryStatus::getSetting)
            .toList(),
        catalogs.getCatalogsList().stream()
            .filter(CatalogInfo::hasFollowed)
            .map(CatalogInfo::getOrigin)
            .collect(Collectors.toSet()),
        NodeDnsAddress.of(status).stream().filter(NodeDnsAddress::isLiteral).toList());
  }

  private static Map<String, ZoneInfo> zones(CommandSession session) throws InterruptedException {
    var zones = new TreeMap<String, ZoneInfo>();
    var request = ListZonesRequest.newBuilder().setPageSize(PAGE_SIZE);
    ZoneListPager.read(
        session.cluster(),
        request,
        page -> {
          page.forEach(zone -> zones.put(zone.getOrigin(), zone));
          return true;
        });
    return zones;
  }

  /// Returns whether primary servers are configured for a zone. If the zone does not exist yet,
  /// `true` means that the zone's first transfer is pending.
  static boolean awaitsFirstTransfer(CommandSession session, String origin)
      throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(origin).build();
    try {
      session.cluster().call(admin -> admin.getPrimaries(request));
      return true;
    } catch (CommandFailure e) {
      e.rethrowIfUnreachable();
      return false;
    }
  }

  /// Returns the zones in `wanted` that still await their first transfer, each mapped to the reason
  /// for the delay.
  Map<String, String> pendingZones(List<LegacyZone> wanted) {
    var late = new TreeMap<String, String>();
    for (var zone : wanted) {
      var existing = zones.get(zone.origin());
      if (existing != null && existing.getAwaited()) {
        late.put(
            zone.origin(),
            existing.getFailure().isEmpty()
                ? "the transfer is in progress"
                : existing.getFailure());
      }
    }
    return late;
  }

  /// Returns the zones that are private after an import of the given zones.
  Set<String> privateZones(List<LegacyZone> imported) {
    return Stream.concat(
            zones.values().stream().filter(ZoneInfo::getPrivate).map(ZoneInfo::getOrigin),
            imported.stream().filter(LegacyZone::isPrivate).map(LegacyZone::origin))
        .collect(Collectors.toSet());
  }

  /// Returns the cluster's zone if it is public, although the old server restricts queries for it.
  Optional<ZoneInfo> wronglyPublic(LegacyZone zone) {
    return Optional.ofNullable(zones.get(zone.origin()))
        .filter(existing -> zone.isPrivate() && !existing.getPrivate());
  }

  /// Returns the IP addresses of all nodes.
  AddressSet hosts() {
    return nodes.stream()
        .map(node -> AddressSet.network(node.ip()))
        .reduce(AddressSet.NONE, AddressSet::or);
  }
}
