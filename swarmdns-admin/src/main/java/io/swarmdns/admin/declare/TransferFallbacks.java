package io.swarmdns.admin.declare;

import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.settings.ViewSettings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.ZoneId;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the grants through which a secondary server could receive the wrong zone while a draft is
/// executed. A private zone in a view is hidden until it is published or its withheld grant takes
/// effect. Meanwhile, a transfer request selects the zone of the same name in another view.
///
/// @param pending the IDs of the zones that the draft creates or publishes
record TransferFallbacks(Draft draft, Set<String> pending) {
  /// Returns the candidates that must be withheld too. Each of them can hide further zones.
  Set<Setting> find(Collection<Setting> withheld, Collection<Setting> candidates) {
    var all = new LinkedHashSet<>(withheld);
    List<Setting> found;
    do {
      var fallbacks = fallbacksAndAncestors(all);
      found =
          candidates.stream()
              .filter(setting -> allows(setting.getGrant(), Grant.Verb.TRANSFER))
              .filter(setting -> zones(setting.getGrant()).anyMatch(fallbacks::contains))
              .toList();
    } while (all.addAll(found));
    withheld.forEach(all::remove);
    return all;
  }

  /// Includes the ancestors, because a grant covers the zones below the listed ones.
  private Set<ZoneId> fallbacksAndAncestors(Set<Setting> withheld) {
    return draft.now().all(Kind.PRIVATE_ZONE).stream()
        .map(setting -> ZoneId.parse(setting.getKey().getName()))
        .filter(zone -> !zone.isInDefaultView())
        .filter(revealedBy(withheld).or(zone -> pending.contains(zone.toString())))
        .filter(this::exists)
        .flatMap(this::fallbacks)
        .flatMap(zone -> zone.origin().upwards().map(zone::withOrigin))
        .collect(Collectors.toSet());
  }

  /// Selects the private zones that the grants make visible to a transfer request.
  private static Predicate<ZoneId> revealedBy(Set<Setting> grants) {
    var named = new HashSet<ZoneId>();
    var subtrees = new HashSet<ZoneId>();
    for (var setting : grants) {
      var grant = setting.getGrant();
      if (allows(grant, Grant.Verb.TRANSFER) || allows(grant, Grant.Verb.QUERY)) {
        (grant.getIncludePrivate() ? subtrees : named).addAll(zones(grant).toList());
      }
    }
    var selection = new ZoneSelection(subtrees, true);
    return zone -> named.contains(zone) || selection.coversPrivate(zone);
  }

  /// Returns the zones that replace a hidden zone in the views that serve it.
  private Stream<ZoneId> fallbacks(ZoneId hidden) {
    var views = ViewSettings.views(draft.now());
    return Stream.concat(Stream.of(hidden), views.servedAs(hidden, this::exists).stream())
        .flatMap(served ->
            views
                .resolve(
                    served.view(), served.origin(), zone -> !zone.equals(hidden) && exists(zone))
                .stream());
  }

  private boolean exists(ZoneId zone) {
    return draft.newZones.containsKey(zone) || draft.context.locator().groupOf(zone).isPresent();
  }

  private static boolean allows(Grant grant, Grant.Verb verb) {
    return !grant.getException() && grant.getVerbsList().contains(verb);
  }

  private static Stream<ZoneId> zones(Grant grant) {
    return ZoneSelection.parse(grant.getZonesList(), grant.getIncludePrivate()).zones().stream();
  }
}
