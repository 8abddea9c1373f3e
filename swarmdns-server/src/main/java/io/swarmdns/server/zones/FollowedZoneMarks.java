package io.swarmdns.server.zones;

import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.proto.FollowedZone;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Gatherers;

/// Reads and writes the settings that mark zones as following this node's zone files.
record FollowedZoneMarks(FollowedDirectory.Context context) {
  /// The maximum number of zones that one settings change marks or unmarks as following a file.
  private static final int MARKS_MAX = 500;

  Set<ZoneId> zones() {
    var zones = new TreeSet<ZoneId>();
    for (var setting : context.state().settings().all(Kind.FOLLOWED_ZONE)) {
      if (setting.getFollowedZone().getNode().equals(context.node())) {
        zones.add(ZoneId.parse(setting.getKey().getName()));
      }
    }
    return zones;
  }

  /// Marks the zones that do not exist yet. A mark allows the file to replace the zone's content,
  /// so it must never remain on a zone that was created in another way. This node may not have
  /// applied such a creation yet, or the creation may be committed just before the mark.
  void markNewZones(List<ZoneId> zones) throws InterruptedException, EditsUnavailableException {
    if (newZones(zones).isEmpty()) {
      return;
    }
    try {
      context.imports().group().catchUp();
    } catch (StatusRuntimeException e) {
      throw new EditsUnavailableException("this node has not caught up with a leader");
    }
    for (var batch : newZones(zones).stream().gather(Gatherers.windowFixed(MARKS_MAX)).toList()) {
      change(now -> markChange(now, batch));
      var created = batch.stream().filter(context.state()::has).toList();
      change(now -> unmarkChange(now, created));
    }
  }

  void remove(Collection<ZoneId> zones) throws InterruptedException, EditsUnavailableException {
    for (var batch : zones.stream().gather(Gatherers.windowFixed(MARKS_MAX)).toList()) {
      change(now -> unmarkChange(now, batch));
    }
  }

  private List<ZoneId> newZones(List<ZoneId> zones) {
    return zones.stream().filter(zone -> isNew(context.state().settings(), zone)).toList();
  }

  boolean isNew(Settings settings, ZoneId zone) {
    return context.store().current().get(zone) == null
        && settings.zoneFileNode(zone.toString()).isEmpty()
        && settings.primarySource(zone).isEmpty()
        && !settings.placedZones().containsKey(zone);
  }

  private Setting mark(ZoneId zone) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.FOLLOWED_ZONE, zone.toString()))
        .setFollowedZone(FollowedZone.newBuilder().setNode(context.node()))
        .build();
  }

  private Optional<SettingsChange.Builder> markChange(Settings now, List<ZoneId> zones) {
    var change = SettingsChange.newBuilder();
    for (var zone : zones) {
      if (isNew(now, zone)) {
        var mark = mark(zone);
        change
            .addSet(mark)
            .addAbsent(mark.getKey())
            .addAbsent(Settings.key(Kind.PLACED_ZONE, mark.getKey().getName()));
      }
    }
    return change.getSetCount() == 0 ? Optional.empty() : Optional.of(change);
  }

  private Optional<SettingsChange.Builder> unmarkChange(Settings now, List<ZoneId> zones) {
    var change = SettingsChange.newBuilder();
    for (var zone : zones) {
      now.get(Kind.FOLLOWED_ZONE, zone.toString())
          .filter(setting -> setting.getFollowedZone().getNode().equals(context.node()))
          .ifPresent(setting -> change.addExpected(setting).addRemove(setting.getKey()));
    }
    return change.getRemoveCount() == 0 ? Optional.empty() : Optional.of(change);
  }

  private void change(Function<Settings, Optional<SettingsChange.Builder>> decide)
      throws InterruptedException, EditsUnavailableException {
    if (context.settings().tryChange(author(), decide)
        instanceof SettingsWriter.Outcome.Failed(var _, String why)) {
      throw new EditsUnavailableException(why);
    }
  }

  String author() {
    return "node " + context.node();
  }
}
