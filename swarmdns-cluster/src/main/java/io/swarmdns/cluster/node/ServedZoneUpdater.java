package io.swarmdns.cluster.node;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ServedZones;
import java.util.HashMap;
import java.util.Set;
import java.util.stream.Collectors;

/// Updates the table of served zones from the cluster's settings. The table records the zones that
/// belong to other placement groups, and the catalog zones, which only authorized clients may
/// query.
record ServedZoneUpdater(ServedZones served) {
  private static final Set<SettingKey.Kind> CATALOGS =
      Set.of(SettingKey.Kind.FOLLOWED_CATALOG, SettingKey.Kind.OFFERED_CATALOG);

  void onSettingsChanged(Settings settings, Set<SettingKey> changed) {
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
    if (changed.stream().anyMatch(key -> CATALOGS.contains(key.getKind()))) {
      served.restrictZones(
          CATALOGS.stream()
              .flatMap(kind -> settings.all(kind).stream())
              .map(setting -> ZoneId.parse(setting.getKey().getName()))
              .collect(Collectors.toSet()));
    }
  }
}
