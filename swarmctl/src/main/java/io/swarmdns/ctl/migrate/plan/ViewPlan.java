package io.swarmdns.ctl.migrate.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.migrate.AddressSet;
import io.swarmdns.ctl.migrate.LegacyServer;
import io.swarmdns.ctl.migrate.LegacyView;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.migrate.UnsupportedSetting;
import io.swarmdns.ctl.migrate.UnsupportedSetting.Effect;
import io.swarmdns.ctl.typed.MatchText;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.Declarations;
import io.swarmdns.proto.ListViewsRequest;
import io.swarmdns.proto.PutViewRequest;
import io.swarmdns.proto.View;
import io.swarmdns.proto.ViewMatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plans the views. They are created before any zone, and in order, because the clients of a
/// missing view would get the zones of a later view.
record ViewPlan(LegacyServer server, ExistingClusterState cluster) {
  /// Reports the views that might miss some of their clients in the cluster.
  void reportUnsupported() {
    for (var view : server.views()) {
      if (!view.clients().possible().isWithin(view.clients().certain())) {
        failLaterViews(
            view,
            "match-clients",
            "cannot be evaluated here: replace localhost, localnets and geoip with networks");
      }
      if (!view.destinations().possible().isWithin(Requesters.from(view.localAddresses()))
          || (!view.localAddresses().equals(AddressSet.ALL)
              && view.localAddresses().and(cluster.hosts()).isEmpty())) {
        failLaterViews(
            view, "match-destinations", "does not list the nodes by address: add their addresses");
      }
    }
  }

  private void failLaterViews(LegacyView view, String option, String problem) {
    var reason =
        "of view %s %s in a copy of this file, or the view's clients could get the zones of later views"
            .formatted(view.name(), problem);
    var setting = new UnsupportedSetting(view.place(), option, Effect.ZONE, reason);
    server.views().stream()
        .skip(server.views().indexOf(view) + 1L)
        .flatMap(later -> later.zones().stream())
        .filter(zone -> !view.zones().contains(zone))
        .forEach(zone -> server.remarks().addUnsupported(zone, setting));
  }

  /// Returns a step for each view that is missing, different or out of order.
  ///
  /// @param keys the TSIG keys that the views can use
  /// @throws CommandFailure if a step would change who gets a zone that is not part of the import
  List<MigrationStep> steps(CommandSession session, Set<String> keys) throws InterruptedException {
    var views = server.views().stream().filter(view -> !view.name().isEmpty()).toList();
    if (views.isEmpty()) {
      return List.of();
    }
    var existing = new LinkedHashMap<String, View>();
    session
        .cluster()
        .call(admin -> admin.listViews(ListViewsRequest.getDefaultInstance()))
        .getViewsList()
        .forEach(info -> existing.put(info.getView().getName(), info.getView()));
    var order = new ArrayList<>(existing.keySet());
    var steps = new ArrayList<MigrationStep>();
    // The first step declares all views, because the list defines their order.
    var all = Declarations.newBuilder();
    views.forEach(view -> all.addViews(definition(view, keys)));
    for (int i = 0; i < views.size(); i++) {
      var view = views.get(i);
      var old = Optional.ofNullable(existing.get(view.name()));
      var request =
          PutViewRequest.newBuilder().setView(definition(view, keys)).setMustBeNew(old.isEmpty());
      place(request, views.subList(0, i), order);
      boolean isSame =
          old.map(it -> it.toBuilder().clearPosition().build())
              .equals(Optional.of(request.getView()));
      if (!isSame || request.hasAfter()) {
        old.ifPresent(it -> requireNoOtherZones(view, it));
        steps.add(
            MigrationStep.of(
                text(request.build()), steps.isEmpty() ? all : Declarations.newBuilder()));
      }
      noteDifferences(view);
    }
    return steps;
  }

  /// Puts a view after its predecessor, or a new first view before the other imported views.
  ///
  /// @param order the names of the cluster's views, which this method updates
  private void place(PutViewRequest.Builder request, List<LegacyView> earlier, List<String> order) {
    var name = request.getView().getName();
    if (earlier.isEmpty() && request.getMustBeNew()) {
      var next =
          order.stream()
              .filter(each -> server.views().stream().anyMatch(view -> view.name().equals(each)))
              .findFirst();

      order.add(next.map(order::indexOf).orElse(order.size()), name);
    } else if (!earlier.isEmpty()
        && order.indexOf(name) < order.indexOf(earlier.getLast().name())) {
      request.setAfter(earlier.getLast().name());
      order.remove(name);
      order.add(order.indexOf(request.getAfter()) + 1, name);
    }
  }

  private void requireNoOtherZones(LegacyView view, View existing) {
    var own =
        cluster.zones().keySet().stream()
            .filter(zone -> ZoneOrigins.view(zone).equals(view.name()));
    var others =
        Stream.concat(own, existing.getReferencesList().stream())
            .filter(zone -> !view.zones().contains(zone))
            .toList();
    if (!others.isEmpty()) {
      throw view.place()
          .failure(
              "the cluster has a different view named %s, and replacing it would change who gets %s: rename the view in a copy of this file"
                  .formatted(view.name(), ZoneHierarchy.abbreviate(others)));
    }
  }

  private void noteDifferences(LegacyView view) {
    var remarks = server.remarks();
    remarks.add(
        view.place(),
        "the nodes select a view for NOTIFY too: if these views do not match the old server's address, sign its NOTIFY with a key that selects the view, as in also-notify { NODE key NAME; }");
    var imported =
        server.views().stream().flatMap(each -> each.zones().stream()).collect(Collectors.toSet());
    if (cluster.zones().keySet().stream()
        .anyMatch(zone -> ZoneOrigins.view(zone).isEmpty() && !imported.contains(zone))) {
      remarks.add(
          view.place(),
          "the clients of these views do not get the zones that the cluster already has; to change that, run: swarmctl view set VIEW --inherit");
    }
    if (!view.localAddresses().equals(AddressSet.ALL)) {
      remarks.add(
          view.place(),
          "this plan assumes that no NAT changes the address by which match-destinations selects the view for the nodes' transfers");
    }
  }

  private static View definition(LegacyView view, Set<String> keys) {
    var definition = View.newBuilder().setName(view.name()).setNoInherit(true);
    if (!view.localAddresses().isEmpty()) { // otherwise the view matches nobody
      definition.addAllClients(matches(view.clients().certain().retainKeys(keys)));
    }
    if (!view.localAddresses().equals(AddressSet.ALL)) {
      view.localAddresses()
          .networks()
          .forEach(each -> definition.addLocalAddresses(match(each, "")));
    }
    view.zones().stream()
        .filter(zone -> !ZoneOrigins.view(zone).equals(view.name()))
        .sorted()
        .forEach(definition::addReferences);
    return definition.build();
  }

  /// Converts a set of clients to a list in which the first match decides.
  static List<ViewMatch> matches(Requesters clients) {
    var matches = new ArrayList<ViewMatch>();
    clients
        .byKey()
        .forEach((key, addresses) -> {
          if (!addresses.equals(clients.others())) {
            matches.addAll(matches(addresses, key));
            if (!clients.others().isWithin(addresses)) {
              matches.add(match("", key).setNegated(true).build());
            }
          }
        });
    matches.addAll(matches(clients.others(), ""));
    return matches;
  }

  /// Lists either the networks of a set or those outside it, whichever needs fewer elements.
  private static List<ViewMatch> matches(AddressSet addresses, String key) {
    var outside = AddressSet.ALL.minus(addresses).networks();
    if (addresses.networks().size() <= outside.size() + 1) {
      return addresses.networks().stream().map(each -> match(each, key).build()).toList();
    }
    var excluded = outside.stream().map(each -> match(each, key).setNegated(true).build());
    return Stream.concat(excluded, Stream.of(match("", key).build())).toList();
  }

  private static ViewMatch.Builder match(String network, String key) {
    return ViewMatch.newBuilder().setNetwork(network).setKey(key);
  }

  private static String text(PutViewRequest request) {
    var view = request.getView();
    return (request.getMustBeNew() ? "create view " : "replace view ")
        + view.getName()
        + " for "
        + (view.getClientsCount() == 0 ? "no client" : text(view.getClientsList()))
        + (view.getLocalAddressesCount() == 0 ? "" : " at " + text(view.getLocalAddressesList()))
        + (view.getReferencesCount() == 0
            ? ""
            : ", also serving " + ZoneHierarchy.abbreviate(view.getReferencesList()));
  }

  private static String text(List<ViewMatch> matches) {
    return ZoneHierarchy.abbreviate(MatchText.format(matches));
  }
}
