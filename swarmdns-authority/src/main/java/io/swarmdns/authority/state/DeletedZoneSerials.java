package io.swarmdns.authority.state;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.DeletedZoneSerial;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Makes the last serial of a deleted zone known to the other placement groups, so that a new zone
/// of that name continues the serial in any group. The serial is stored in the cluster's settings,
/// except for group 0, which every node holds.
public record DeletedZoneSerials(Settings cluster) {
  /// The number of serials that are kept.
  static final int COUNT_MAX = 10_000;

  /// The group number of a zone that was deleted before the cluster was restored.
  public static final int FORMER_CLUSTER = -1;

  private static final int REMOVALS_MAX = 1_000;

  /// Returns the last serials that a name had in groups other than the given one.
  ///
  /// @param others the other groups that this node holds
  public IntStream outside(int group, ZoneId zone, Stream<? extends GroupContents> others) {
    var stored = stored(zone).stream().filter(last -> last.getGroup() != group);
    return IntStream.concat(
        stored.mapToInt(DeletedZoneSerial::getSerial),
        others.flatMap(other -> other.deletedZone(zone).stream()).mapToInt(DeletedZone::serial));
  }

  Optional<DeletedZoneSerial> stored(ZoneId zone) {
    return cluster.get(Kind.DELETED_ZONE_SERIAL, zone).map(Setting::getDeletedZoneSerial);
  }

  /// Returns the setting that stores a zone's last serial.
  public static Setting setting(int group, DeletedZone deleted, int serial) {
    var last =
        DeletedZoneSerial.newBuilder()
            .setSerial(serial)
            .setGroup(group)
            .setDeletedMillis(deleted.deletion().getTimeMillis());
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.DELETED_ZONE_SERIAL, deleted.zone().toString()))
        .setDeletedZoneSerial(last)
        .build();
  }

  /// Returns the change that removes the oldest serials; empty unless there are too many.
  public Optional<SettingsChange.Builder> pruning() {
    var all = cluster.all(Kind.DELETED_ZONE_SERIAL);
    if (all.size() <= COUNT_MAX) {
      return Optional.empty();
    }
    var change = SettingsChange.newBuilder();
    all.stream()
        .sorted(Comparator.comparingLong(each -> each.getDeletedZoneSerial().getDeletedMillis()))
        .limit(Math.min(all.size() - COUNT_MAX, REMOVALS_MAX))
        .forEach(oldest -> change.addExpected(oldest).addRemove(oldest.getKey()));
    return Optional.of(change);
  }
}
