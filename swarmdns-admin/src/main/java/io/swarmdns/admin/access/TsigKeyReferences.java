package io.swarmdns.admin.access;

import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.state.ZoneMetadataView;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What names keys, as sentences have it: `grant 3`.
record TsigKeyReferences(Map<String, Set<String>> byKey) {
  static TsigKeyReferences of(Settings now) {
    var uses = new TsigKeyReferences(new HashMap<>());
    for (var grant : now.all(Kind.GRANT)) {
      var what = GrantHandler.noun(grant.getGrant()) + " " + grant.getKey().getName();
      grant.getGrant().getKeysList().forEach(key -> uses.add(key, what));
    }
    for (var secondary : now.all(Kind.SECONDARY)) {
      uses.add(secondary.getSecondary().getKey(), "secondary " + secondary.getKey().getName());
    }
    for (var zone : now.all(Kind.PRIMARY_SOURCE)) {
      var catalog = zone.getPrimarySource().getMember().getCatalog(); // one for all its zones
      uses.add(
          zone.getPrimarySource().getKey(),
          catalog.isEmpty() ? "zone " + zone.getKey().getName() : "catalog " + catalog);
    }
    for (var template : now.all(Kind.CATALOG_TEMPLATE)) {
      uses.add(
          template.getCatalogTemplate().getKey(),
          "template " + template.getKey().getName() + " of catalogs");
    }
    for (var zone : now.all(Kind.ZONE_METADATA)) {
      new ZoneMetadataView(zone.getZoneMetadata())
          .values(ZoneMetadataView.TRANSFER_KEYS)
          .forEach(key -> uses.add(key, "zone " + zone.getKey().getName()));
    }
    return uses;
  }

  private void add(String key, String use) {
    byKey.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(use);
  }

  List<String> of(String key) {
    return List.copyOf(byKey.getOrDefault(key, Set.of()));
  }
}
