package io.swarmdns.authority.submit;

import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.settings.Feature;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SubmitRequest;
import io.swarmdns.zone.name.ZoneId;
import java.util.Optional;

/// Stores the protection and the delegation of new zones before the zones, so that no failure
/// leaves a zone without them. The next creation removes the settings of a zone that never
/// appeared; see [ZoneLifetimes]. Each instance serves one attempt. Blocks.
final class NewZoneSettings {

  private final SettingsWriter settings;
  private final SubmitRequest edit;

  /// The settings before this attempt. A deleted zone may have left some behind.
  private Settings before = Settings.EMPTY;

  NewZoneSettings(SettingsWriter settings, SubmitRequest edit) {
    this.settings = settings;
    this.edit = edit;
  }

  /// Call this only while the request has the names of its zones.
  EditOutcome create(ZoneNameRegistry.Work work) throws InterruptedException {
    if (edit.getNewZoneSettingsCount() == 0) {
      return work.run();
    }
    if (settings.tryChange(edit.getAuthor(), this::addition)
        instanceof SettingsWriter.Outcome.Failed failed) {
      var zone = zone(edit.getNewZoneSettings(0));
      return new EditOutcome.Rejected(
          failed.retryable(zone, "cannot store the settings of the new zone"));
    }
    var outcome = work.run();
    if (outcome instanceof EditOutcome.Rejected) {
      var _ = settings.tryChange(edit.getAuthor(), this::withdrawal);
    }
    return outcome;
  }

  private static ZoneId zone(Setting setting) {
    return ZoneId.parse(setting.getKey().getName());
  }

  /// Group 0 reserves no names, so another request may just have created the zone.
  private Optional<SettingsChange.Builder> addition(Settings now) {
    before = now;
    var change = SettingsChange.newBuilder();
    for (var setting : edit.getNewZoneSettingsList()) {
      if (!settings.state().has(zone(setting))) {
        change.addSet(setting);
        Optional.ofNullable(now.byKey().get(setting.getKey()))
            .ifPresentOrElse(change::addExpected, () -> change.addAbsent(setting.getKey()));
        if (now.supports(Feature.ABSENT_ZONES)) {
          change.addAbsentZones(setting.getKey().getName());
        }
      }
    }
    return Optional.of(change).filter(it -> it.getSetCount() > 0);
  }

  private Optional<SettingsChange.Builder> withdrawal(Settings now) {
    var change = SettingsChange.newBuilder();
    for (var setting : edit.getNewZoneSettingsList()) {
      var earlier = Optional.ofNullable(before.byKey().get(setting.getKey()));
      if (setting.equals(now.byKey().get(setting.getKey()))
          && !earlier.equals(Optional.of(setting))) {
        change.addExpected(setting);
        earlier.ifPresentOrElse(change::addSet, () -> change.addRemove(setting.getKey()));
      }
    }
    return Optional.of(change).filter(it -> it.getExpectedCount() > 0);
  }
}
