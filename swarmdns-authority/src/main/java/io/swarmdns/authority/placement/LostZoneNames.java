package io.swarmdns.authority.placement;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The names of zones that were lost with their placement group. An internal zone keeps a
/// `LOST_ZONE` setting until it is created again, so that its updates and transfers do not select a
/// public zone in the meantime.
public record LostZoneNames(Settings settings, List<String> zones) {
  /// Selects the placed zones that an incomplete restore omits.
  public static LostZoneNames missingFrom(Settings saved, Set<ZoneId> restored) {
    var missing = saved.placedZones().keySet().stream().filter(zone -> !restored.contains(zone));
    return new LostZoneNames(saved, missing.map(ZoneId::toString).sorted().toList());
  }

  public SettingsChange.Builder release() {
    var change = SettingsChange.newBuilder().addAllSet(newMarks());
    zones.forEach(zone -> change.addRemove(Settings.key(Kind.PLACED_ZONE, zone)));
    return change;
  }

  /// Returns the `LOST_ZONE` settings that do not exist yet.
  public List<Setting> newMarks() {
    return zones.stream()
        .filter(zone -> canMark() && isInternal(zone))
        .filter(zone -> settings.get(Kind.LOST_ZONE, zone).isEmpty())
        .map(zone ->
            Setting.newBuilder()
                .setKey(Settings.key(Kind.LOST_ZONE, zone))
                .setLostGroup(settings.placedZone(ZoneId.parse(zone)).getGroup())
                .build())
        .toList();
  }

  /// Returns a warning if an internal zone cannot be marked as lost.
  public Optional<String> warning() {
    return zones.stream()
        .filter(zone -> !canMark() && isInternal(zone))
        .findFirst()
        .map(zone ->
            "Not all nodes are upgraded, so updates for internal zones such as "
                + zone
                + " can reach a public zone until they are restored. Revoke their clients' update grants first.");
  }

  private boolean canMark() {
    return settings.featureLevel() >= FeatureLevel.LOST_ZONES;
  }

  private boolean isInternal(String name) {
    var zone = ZoneId.parse(name);
    return !zone.isInDefaultView() || settings.isPrivate(zone);
  }
}
