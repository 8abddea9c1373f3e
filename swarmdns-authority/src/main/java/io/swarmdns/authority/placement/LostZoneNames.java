package io.swarmdns.authority.placement;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The names of zones that were lost with their placement group. An internal zone keeps a
/// `LOST_ZONE` setting until it is created again, so that its updates and transfers do not select a
/// public zone in the meantime.
public record LostZoneNames(Settings settings, List<String> zones) {
  /// Returns the placed zones that a restore omits, except zones that were still being created.
  public static Stream<ZoneId> missingFrom(Settings saved, Set<ZoneId> restored) {
    return saved.placedZones().keySet().stream()
        .filter(zone -> !restored.contains(zone) && saved.placedZone(zone).getMaker().isEmpty())
        .sorted();
  }

  /// Returns the settings that an incomplete restore adds.
  ///
  /// @param newest the last known settings, whose private zones stay private
  public static List<Setting> marksForRestore(
      Settings saved, Settings newest, Set<ZoneId> restored) {
    return newMarks(
        saved,
        missingFrom(saved, restored)
            .filter(zone -> isInternal(saved, zone) || newest.isPrivate(zone)));
  }

  public SettingsChange.Builder release() {
    var change = SettingsChange.newBuilder().addAllSet(newMarks(settings, internalZones()));
    zones.forEach(zone -> change.addRemove(Settings.key(Kind.PLACED_ZONE, zone)));
    return change;
  }

  private static List<Setting> newMarks(Settings settings, Stream<ZoneId> lost) {
    return lost.filter(zone -> settings.get(Kind.LOST_ZONE, zone).isEmpty())
        .map(zone ->
            Setting.newBuilder()
                .setKey(Settings.key(Kind.LOST_ZONE, zone.toString()))
                .setLostGroup(settings.placedZone(zone).getGroup())
                .build())
        .toList();
  }

  private Stream<ZoneId> internalZones() {
    return zones.stream().map(ZoneId::parse).filter(zone -> isInternal(settings, zone));
  }

  private static boolean isInternal(Settings settings, ZoneId zone) {
    return !zone.isInDefaultView() || settings.isPrivate(zone);
  }
}
