package io.swarmdns.admin.declare;

import static io.swarmdns.authority.settings.MetadataEntries.TRANSFER_KEYS;
import static io.swarmdns.authority.settings.MetadataEntries.TRANSFER_NETWORKS;
import static io.swarmdns.authority.settings.MetadataEntries.UPDATE_KEYS;
import static io.swarmdns.authority.settings.MetadataEntries.UPDATE_NETWORKS;

import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.proto.Setting;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;

/// The metadata of a public zone until the internal zone that shadows it exists. It allows nothing
/// that the old metadata denied.
final class InterimMetadata {
  private InterimMetadata() {}

  static Setting of(SettingDifference change) {
    var before = new MetadataEntries(change.before().getZoneMetadata());
    var after = new MetadataEntries(change.after().getZoneMetadata());
    var interim = after.all();
    for (var kind : List.of(TRANSFER_KEYS, TRANSFER_NETWORKS, UPDATE_KEYS, UPDATE_NETWORKS)) {
      interim.put(kind, after.values(kind).stream().filter(before.values(kind)::contains).toList());
    }
    // An UPDATE must satisfy every list that is set, so an empty list would remove a condition.
    // The list of keys also restricts the grants.
    if (after.allowsUpdates() || !before.values(UPDATE_KEYS).isEmpty()) {
      for (var kind : List.of(UPDATE_KEYS, UPDATE_NETWORKS)) {
        interim.replace(kind, List.of(), before.values(kind));
      }
    }
    interim.values().removeIf(List::isEmpty);
    return interim.isEmpty()
        ? SettingDifference.ABSENT
        : MetadataEntries.setting(ZoneId.parse(change.key().getName()), interim);
  }
}
