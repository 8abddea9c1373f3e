package io.swarmdns.ctl.migrate.bind;

import io.swarmdns.ctl.migrate.LegacyView;
import io.swarmdns.ctl.migrate.Requesters;
import io.swarmdns.zone.name.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Maps BIND views to views in SwarmDNS.
///
/// The view that takes all remaining requests becomes the default view, unless an earlier view
/// serves the Internet. The last view is then an internal one, and the grants and catalogs that
/// cover all zones must not cover its zones.
record BindViewTranslator(BindAddressMatchLists lists) {
  /// Matches the IPv4 networks that are larger than any network of one organization.
  private static final String HUGE_NETWORK = "[0-9.]+/[0-7]";

  /// Names the views. A view is not imported if only recursive queries match it, or none at all.
  BindViews views(List<BindStatement> statements) {
    var all = new ArrayList<BindViews.View>();
    var imported = new ArrayList<BindViews.View>();
    boolean isComplete = false;
    boolean servesInternet = false;
    for (var statement : statements) {
      var clients = condition(statement, "match-clients", lists.silent()).certain();
      var destinations = condition(statement, "match-destinations", lists.silent()).certain();
      boolean isReached = !isComplete && !isRecursiveOnly(statement);
      boolean isLast = isReached && clients.isAnybody() && destinations.isAnybody();
      var target = isLast && !servesInternet ? ZoneId.DEFAULT_VIEW : name(statement, all);
      all.add(BindViews.View.of(statement, target, Requesters.ANYBODY));
      if (isReached) {
        imported.add(all.getLast());
        isComplete = isLast;
        servesInternet |=
            clients.others().networks().stream().anyMatch(each -> each.matches(HUGE_NETWORK));
      }
    }
    return new BindViews(all, imported);
  }

  static boolean isRecursiveOnly(BindStatement view) {
    var scope = new BindOptionScope(List.of(view.block()));
    return scope.find("match-recursive-only").filter(BindStatement::isEnabled).isPresent();
  }

  private static String name(BindStatement view, List<BindViews.View> earlier) {
    var name = view.word(1).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "-");
    if (!name.matches(".{1,63}") || earlier.stream().anyMatch(each -> each.target().equals(name))) {
      throw view.place()
          .failure(
              "the view name '"
                  + name
                  + "' is empty, too long or not unique: rename the view in a copy of this file");
    }
    return name;
  }

  /// @param zones the IDs of the zones that the view serves
  /// @param keys the names of the TSIG keys that are defined for the view
  LegacyView translate(BindViews.View view, Set<String> zones, Set<String> keys) {
    var clients = condition(view.statement(), "match-clients", lists);
    return new LegacyView(
        view.statement().place(),
        view.target(),
        new LegacyView.Condition(
            clients.certain().retainKeys(keys), clients.possible().retainKeys(keys)),
        condition(view.statement(), "match-destinations", lists),
        zones);
  }

  private static LegacyView.Condition condition(
      BindStatement view, String name, BindAddressMatchLists lists) {
    return new BindOptionScope(List.of(view.block()))
        .find(name)
        .map(option ->
            new LegacyView.Condition(
                lists.certainMatches(option), lists.silent().possibleMatches(option)))
        .orElse(LegacyView.Condition.ALWAYS);
  }
}
