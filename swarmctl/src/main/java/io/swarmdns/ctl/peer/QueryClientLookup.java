package io.swarmdns.ctl.peer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.ZoneListPager;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.CatalogInfo;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.GrantInfo;
import io.swarmdns.proto.ListGrantsRequest;
import io.swarmdns.proto.ListViewsRequest;
import io.swarmdns.proto.ListZonesRequest;
import io.swarmdns.proto.OfferedCatalog;
import io.swarmdns.proto.ViewMatch;
import io.swarmdns.proto.ZoneInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Determines the clients to which the cluster serves a zone, so that another server can refuse the
/// others.

record QueryClientLookup(CommandSession session, ZoneInfo zone, Optional<CatalogInfo> catalog) {
  /// For a catalog, returns the clients that may query all of its members.
  Requesters clients() throws InterruptedException {
    var clients = viewClients();
    var restricted = privateZones();
    if (!restricted.isEmpty()) {
      var grants =
          session
              .cluster()
              .call(admin -> admin.listGrants(ListGrantsRequest.getDefaultInstance()))
              .getGrantsList()
              .stream()
              .map(GrantInfo::getGrant)
              .filter(grant -> grant.getVerbsList().contains(Grant.Verb.QUERY))
              .sorted(Comparator.comparing(grant -> !grant.getException()))
              .toList();
      for (var id : restricted) {
        clients =
            clients.and(
                Requesters.firstMatch(
                    grants.stream()
                        .filter(grant -> covers(grant, id))
                        .map(QueryClientLookup::rule)
                        .toList()));
      }
    }
    return clients;
  }

  private List<String> privateZones() throws InterruptedException {
    var offered = catalog.map(CatalogInfo::getOffered).orElse(OfferedCatalog.getDefaultInstance());
    var zones = new ArrayList<String>();
    if (offered.getIncludePrivate() || offered.getZonesCount() > 0) {
      ZoneListPager.read(
          session.cluster(),
          ListZonesRequest.newBuilder().setView(view()),
          page -> {
            page.stream()
                .filter(ZoneInfo::getPrivate)
                .map(ZoneInfo::getOrigin)
                .filter(id -> lists(offered, id))
                .forEach(zones::add);
            return true;
          });
    }
    // Until a catalog has private members, only the grants that would cover any of them apply.
    return zones.isEmpty() && (zone.getPrivate() || offered.getIncludePrivate())
        ? List.of(zone.getOrigin())
        : zones;
  }

  private static boolean lists(OfferedCatalog catalog, String id) {
    return catalog.getIncludePrivate()
        ? catalog.getZonesCount() == 0 || TransferGrantLookup.covers(catalog.getZonesList(), id)
        : catalog.getZonesList().contains(id);
  }

  private static boolean covers(Grant grant, String id) {
    return grant.getException() || grant.getIncludePrivate()
        ? TransferGrantLookup.covers(grant.getZonesList(), id)
        : grant.getZonesList().contains(id);
  }

  private static Requesters.Rule rule(Grant grant) {
    var clients = Requesters.of(grant.getKeysList(), grant.getNetworksList());
    return grant.getException() ? Requesters.Rule.deny(clients) : Requesters.Rule.allow(clients);
  }

  private static Requesters.Rule rule(ViewMatch match) {
    var clients = Requesters.of(listOf(match.getKey()), listOf(match.getNetwork()));
    return match.getNegated() ? Requesters.Rule.deny(clients) : Requesters.Rule.allow(clients);
  }

  private static List<String> listOf(String condition) {
    return condition.isEmpty() ? List.of() : List.of(condition);
  }

  private String view() {
    return ZoneOrigins.view(zone.getOrigin());
  }

  private Requesters viewClients() throws InterruptedException {
    if (view().isEmpty()) {
      return Requesters.ANYBODY;
    }
    var rules = new ArrayList<Requesters.Rule>();
    for (var info :
        session
            .cluster()
            .call(admin -> admin.listViews(ListViewsRequest.getDefaultInstance()))
            .getViewsList()) {
      var view = info.getView();
      var clients =
          Requesters.firstMatch(
              view.getClientsList().stream().map(QueryClientLookup::rule).toList());
      if (!view.getName().equals(view()) && !view.getReferencesList().contains(zone.getOrigin())) {
        rules.add(Requesters.Rule.deny(clients));
      } else if (view.getLocalAddressesCount() == 0) {
        rules.add(Requesters.Rule.allow(clients));
      } else {
        session.warn(
            "view "
                + view.getName()
                + " depends on the addresses of the nodes, so add its clients to the printed query ACL by hand");
      }
    }
    return Requesters.firstMatch(rules);
  }
}
