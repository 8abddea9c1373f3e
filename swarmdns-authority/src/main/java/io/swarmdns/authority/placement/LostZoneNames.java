package io.swarmdns.authority.placement;

import io.swarmdns.authority.acl.ZoneSelection;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.MetadataEntries;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Grant;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.View;
import io.swarmdns.zone.name.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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

  /// Returns the settings that an incomplete restore adds. The backup's feature level does not
  /// matter, because this version founds the restored cluster.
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
    var change = SettingsChange.newBuilder();
    if (canMark()) {
      change.addAllSet(newMarks(settings, internalZones()));
    }
    zones.forEach(zone -> change.addRemove(Settings.key(Kind.PLACED_ZONE, zone)));
    return change;
  }

  /// Returns the reason why the names must not be released, if any. Older nodes cannot read the
  /// marks, so no zone may then accept updates in place of a lost one.
  public Optional<String> obstacle(Predicate<ZoneId> exists) {
    if (canMark()) {
      return Optional.empty();
    }
    return internalZones()
        .flatMap(lost ->
            substitutes(lost)
                .filter(exists.and(this::acceptsUpdates))
                .map(other ->
                    ("not all nodes are upgraded, so updates for the lost zone %s could reach %s; first upgrade the nodes and"
                            + " remove the lost ones, or revoke the update grants and update metadata of %2$s")
                        .formatted(lost, other)))
        .findFirst();
  }

  /// Returns the zones that a client could find instead of a lost zone.
  private Stream<ZoneId> substitutes(ZoneId lost) {
    var views =
        lost.isInDefaultView()
            ? settings.views().stream().map(View::getName).toList()
            : List.of(lost.view());
    var inViews =
        lost.origin()
            .upwards()
            .filter(name -> !name.equals(lost.origin()))
            .flatMap(name -> views.stream().map(view -> new ZoneId(name, view)));
    return Stream.concat(lost.origin().upwards().map(ZoneId::of), inViews)
        .filter(zone -> !zone.equals(lost));
  }

  private boolean acceptsUpdates(ZoneId zone) {
    return MetadataEntries.of(settings, zone.toString()).allowsUpdates()
        || settings.all(Kind.GRANT).stream()
            .map(Setting::getGrant)
            .filter(
                grant -> !grant.getException() && grant.getVerbsList().contains(Grant.Verb.UPDATE))
            .map(grant -> ZoneSelection.parse(grant.getZonesList(), grant.getIncludePrivate()))
            .anyMatch(granted ->
                settings.isPrivate(zone)
                    ? granted.coversPrivate(zone)
                    : granted.coversPublic(zone));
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

  private boolean canMark() {
    return settings.featureLevel() >= FeatureLevel.LOST_ZONES;
  }

  private Stream<ZoneId> internalZones() {
    return zones.stream().map(ZoneId::parse).filter(zone -> isInternal(settings, zone));
  }

  private static boolean isInternal(Settings settings, ZoneId zone) {
    return !zone.isInDefaultView() || settings.isPrivate(zone);
  }
}
