package io.swarmdns.authority.settings;

import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The positions of recent settings changes in the log of group 0, by which the edits of other
/// groups are ordered after these changes. Not stored in snapshots; 0 means that no change is
/// known.
///
/// @param applied the index up to which the settings are current
/// @param latest the last change that affects edits
/// @param access the last change of views or grants
/// @param byOrigin the last change of the own settings of the zones with an origin, in any view
public record SettingsOrder(long applied, long latest, long access, PMap<String, Long> byOrigin) {
  private static final int ORIGINS_MAX = 10_000;

  public static SettingsOrder startingAt(long index) {
    return new SettingsOrder(Math.max(0, index), 0, 0, HashTreePMap.empty());
  }

  public static boolean concernsEdits(SettingKey key) {
    return SettingKinds.of(key.getKind()).effect() != SettingKind.Effect.NONE;
  }

  /// Returns the last change that concerns a zone.
  public long of(ZoneId zone) {
    return byOrigin.getOrDefault(zone.origin().toString(), 0L);
  }

  public SettingsOrder after(SettingsChange change, long index) {
    var keys = Settings.keys(change).filter(SettingsOrder::concernsEdits).toList();
    PMap<String, Long> origins =
        byOrigin.size() > ORIGINS_MAX && !keys.isEmpty() ? HashTreePMap.empty() : byOrigin;
    long lastAccess = access;
    for (var key : keys) {
      var kind = SettingKinds.of(key.getKind());
      var zone = kind.owningZone(key);
      if (!zone.isEmpty()) {
        origins = origins.plus(zone.substring(0, ZoneId.originEnd(zone)), index);
      } else if (kind.effect() == SettingKind.Effect.ACCESS) {
        lastAccess = index;
      }
    }
    return new SettingsOrder(index, keys.isEmpty() ? latest : index, lastAccess, origins);
  }
}
