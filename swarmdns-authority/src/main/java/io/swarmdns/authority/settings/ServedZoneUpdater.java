package io.swarmdns.authority.settings;

import io.swarmdns.proto.SettingKey;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import java.util.Collections;
import java.util.HashMap;
import java.util.Set;
import java.util.stream.Collectors;

/// Updates the served zones from the cluster's settings: the zones in other placement groups, the
/// catalog zones, the private zones, the query grants and the views.
public record ServedZoneUpdater(ServedZones served) {
  private static final Set<SettingKey.Kind> CATALOGS =
      Set.of(SettingKey.Kind.FOLLOWED_CATALOG, SettingKey.Kind.OFFERED_CATALOG);

  public void onSettingsChanged(Settings settings, Set<SettingKey> changed) {
    var kinds = changed.stream().map(SettingKey::getKind).collect(Collectors.toSet());
    if (!Collections.disjoint(kinds, CATALOGS)) {
      served.restrictZones(zones(settings, CATALOGS));
    }
    if (kinds.contains(SettingKey.Kind.PRIVATE_ZONE)) {
      served.markPrivate(zones(settings, Set.of(SettingKey.Kind.PRIVATE_ZONE)));
    }
    if (kinds.contains(SettingKey.Kind.GRANT)) {
      served.setQueryGrants(ViewSettings.queryGrants(settings));
    }
    if (kinds.contains(SettingKey.Kind.VIEW)) {
      served.setViews(ViewSettings.views(settings));
    }
    updatePlacements(settings, changed);
  }

  /// Returns the zones that have a setting of one of these kinds.
  private static Set<ZoneId> zones(Settings settings, Set<SettingKey.Kind> kinds) {
    return kinds.stream()
        .flatMap(kind -> settings.all(kind).stream())
        .map(setting -> ZoneId.parse(setting.getKey().getName()))
        .collect(Collectors.toSet());
  }

  private void updatePlacements(Settings settings, Set<SettingKey> changed) {
    var groupOf = new HashMap<ZoneId, Integer>();
    for (var key : changed) {
      if (key.getKind() == SettingKey.Kind.PLACED_ZONE) {
        var id = ZoneId.parse(key.getName());
        var zone = settings.placedZone(id);
        // While a zone is still being created, its parent zone answers for its names.
        groupOf.put(id, zone.getMaker().isEmpty() ? zone.getGroup() : 0);
      }
    }
    if (!groupOf.isEmpty()) {
      served.placeZones(groupOf);
    }
  }
}
