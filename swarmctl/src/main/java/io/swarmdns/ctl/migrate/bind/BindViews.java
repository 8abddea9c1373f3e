package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.ConfigLocation;
import io.swarmdns.ctl.migrate.ImportNotes;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The views of a BIND configuration, and the view in SwarmDNS that each zone belongs to.
///
/// @param all the views of class IN, in the order in which BIND matches them
/// @param imported the views whose clients the cluster will serve; without views, an unrestricted
///   view with the top-level zones
record BindViews(List<View> all, List<View> imported) {
  /// A view statement.
  ///
  /// @param target the name of the view in SwarmDNS; empty for the default view
  /// @param options the view's statements other than zones
  /// @param zones the zone statements, by canonical name
  /// @param clients the clients to which the grants for the view's zones are limited
  record View(
      BindStatement statement,
      String target,
      List<BindStatement> options,
      Map<String, BindStatement> zones,
      Requesters clients) {
    String name() {
      return statement.word(1);
    }

    static View of(BindStatement view, String target, Requesters clients) {
      var statements = view.block();
      var zones = new LinkedHashMap<String, BindStatement>();
      for (var zone : statements) {
        if (zone.is("zone") && zone.isForInternetClass()) {
          var origin = ZoneOrigins.canonical(zone.word(1));
          var earlier = zones.putIfAbsent(origin, zone);
          if (earlier != null && isHintOrRedirect(earlier)) {
            zones.put(origin, zone);
          } else if (earlier != null && !isHintOrRedirect(zone)) {
            throw zone.place().failure("this zone is already defined at " + earlier.place());
          }
        }
      }
      return new View(
          view,
          target,
          statements.stream().filter(each -> !each.is("zone")).toList(),
          zones,
          clients);
    }
  }

  /// A zone statement and its context.
  ///
  /// @param id the zone's ID in SwarmDNS
  /// @param view the view that defines the zone
  /// @param clients the clients of all views that serve this zone
  record FoundZone(String id, BindStatement zone, View view, Requesters clients) {}

  /// Reads the views.
  ///
  /// @param wanted the only view to import, which becomes the default view; empty for all views
  /// @throws CommandFailure if the view does not exist
  static BindViews of(
      List<BindStatement> statements,
      BindAddressMatchLists lists,
      String wanted,
      ImportNotes remarks) {
    var all =
        statements.stream().filter(each -> each.is("view") && each.isForInternetClass()).toList();
    if (wanted.isEmpty() && all.isEmpty()) {
      var zones = statements.stream().filter(each -> each.is("zone")).toList();
      var implicit =
          new BindStatement(new ConfigLocation("", 0), List.of(), List.of(zones), List.of(0));
      var only = List.of(View.of(implicit, ZoneId.DEFAULT_VIEW, Requesters.ANYBODY));
      return new BindViews(only, only);
    }
    if (wanted.isEmpty()) {
      return new BindViewTranslator(lists).views(all);
    }
    int chosen =
        IntStream.range(0, all.size())
            .filter(i -> all.get(i).word(1).equalsIgnoreCase(wanted))
            .findFirst()
            .orElseThrow(() ->
                CommandFailure.usage(
                    "view " + wanted + " does not exist; available views: " + names(all)));
    all.subList(0, chosen + 1).forEach(view -> reportUncertainty(view, lists.silent(), remarks));
    var views = assignClients(all, chosen, lists.silent());
    return new BindViews(views, List.of(views.get(chosen)));
  }

  /// Assigns each client to the first view that matches. Zone transfers and updates do not request
  /// recursion, so they never match a view with `match-recursive-only`. The nodes are assumed to
  /// use an address that selects the chosen view; [#reportUncertainty] reports that assumption.
  private static List<View> assignClients(
      List<BindStatement> all, int chosen, BindAddressMatchLists lists) {
    var views = new ArrayList<View>();
    var unassigned = Requesters.ANYBODY;
    for (var view : all) {
      var scope = new BindOptionScope(List.of(view.block()));
      boolean isUnreachable =
          BindViewTranslator.isRecursiveOnly(view)
              || (views.size() != chosen && destinations(view, lists).isPresent());
      var matching = scope.find("match-clients").map(lists::certainMatches).orElse(unassigned);
      var clients = isUnreachable ? Requesters.NOBODY : matching.and(unassigned);
      views.add(View.of(view, ZoneId.DEFAULT_VIEW, clients));
      // The conditions of the views after the chosen one are not checked, so they get no clients.
      unassigned = views.size() > chosen ? Requesters.NOBODY : unassigned.minus(clients);
    }
    return views;
  }

  /// Reports the conditions of a view that depend on the addresses of the old server's machine.
  private static void reportUncertainty(
      BindStatement view, BindAddressMatchLists lists, ImportNotes remarks) {
    var clients =
        new BindOptionScope(List.of(view.block()))
            .find("match-clients")
            .filter(
                option -> !lists.possibleMatches(option).isWithin(lists.certainMatches(option)));
    var reason = "cannot be evaluated here: check with dig on each node which view the node gets";
    Stream.concat(clients.stream(), destinations(view, lists).stream())
        .forEach(
            option -> remarks.addUnsupported(BindUntranslatedOptions.skipsZone(option, reason)));
  }

  /// Returns a view's `match-destinations` option, if that option is restrictive.
  private static Optional<BindStatement> destinations(
      BindStatement view, BindAddressMatchLists lists) {
    return new BindOptionScope(List.of(view.block()))
        .find("match-destinations")
        .filter(option -> !lists.matchesEveryone(option));
  }

  /// BIND keeps these zones apart, so they can have the same name as another zone.
  private static boolean isHintOrRedirect(BindStatement zone) {
    return new BindOptionScope(List.of(zone.block())).word("type").matches("(?i)hint|redirect");
  }

  private static String names(List<BindStatement> views) {
    return views.stream().map(view -> view.word(1)).collect(Collectors.joining(", "));
  }

  /// Finds the definition of a view's zone. A statement such as `zone "example.org" { in-view
  /// "internal"; };` resolves to the definition in the named view.
  ///
  /// The default view cannot refer to the zones of other views, so a shared zone goes there if the
  /// default view serves it. Otherwise it goes into the first view that serves it.
  FoundZone find(View view, String origin) {
    var home = definingView(view, origin);
    Predicate<View> serves =
        each ->
            each.zones().containsKey(origin)
                && definingView(each, origin).name().equals(home.name());
    var clients =
        all.stream().filter(serves).map(View::clients).reduce(Requesters.NOBODY, Requesters::or);
    var target =
        imported.stream()
            .filter(serves)
            .map(View::target)
            .reduce((first, later) -> later.isEmpty() ? later : first)
            .orElse(home.target());
    return new FoundZone(
        ZoneOrigins.inView(origin, target),
        Objects.requireNonNull(home.zones().get(origin)),
        home,
        clients);
  }

  /// Returns the IDs of the zones that a view serves.
  Stream<String> zoneIds(View view) {
    return view.zones().keySet().stream().map(origin -> find(view, origin).id());
  }

  private View definingView(View view, String origin) {
    var zone = Objects.requireNonNull(view.zones().get(origin));
    var other = new BindOptionScope(List.of(zone.block())).word("in-view");
    if (other.isEmpty()) {
      return view;
    }
    return all.stream()
        .filter(each -> each.name().equalsIgnoreCase(other) && each.zones().containsKey(origin))
        .findFirst()
        .orElseThrow(() ->
            zone.place()
                .failure("in-view refers to view " + other + ", which does not define this zone"));
  }
}
