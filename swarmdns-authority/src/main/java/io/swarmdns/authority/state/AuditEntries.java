package io.swarmdns.authority.state;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditedZone;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.ZoneResult;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Builds audit log entries from committed changesets and settings changes.
final class AuditEntries {
  private AuditEntries() {}

  static AuditEntry.Builder of(long index, LogEntry entry, FinishedChangeset changeset) {
    var audited =
        AuditEntry.newBuilder()
            .setTimeMillis(entry.getTimeMillis())
            .setIndex(index)
            .setAuthor(changeset.getAuthor())
            .setNode(changeset.getNode())
            .setComment(changeset.getComment())
            .setRequestId(changeset.getRequestId());
    changeset.getZonesList().forEach(zone -> audited.addZones(zone(zone)));
    return audited;
  }

  private static AuditedZone zone(ZoneResult result) {
    return AuditedZone.newBuilder()
        .setOrigin(ZoneMessages.zone(result.getOrigin()).toString())
        .setSerialBefore(result.getBefore().getSerial())
        .setSerial(result.getAfter().getSerial())
        .setRrsetsChanged(result.getChanges().getChangesCount())
        .setCreated(!result.hasBefore())
        .setDeleted(!result.hasAfter())
        .build();
  }

  /// Builds the audit entry for a settings change. Returns empty for internal bookkeeping, such as
  /// the progress of backups.
  ///
  /// @param before the settings before the change
  static Optional<AuditEntry.Builder> of(
      long index, LogEntry entry, SettingsChange change, Settings before) {
    var sentences = new ArrayList<String>();
    var owners = new LinkedHashSet<AuditEntry.Owner>();
    BiConsumer<SettingKey, String> describe =
        (key, sentence) -> {
          sentences.add(sentence);
          var zone = SettingKinds.of(key.getKind()).owningZone(key);
          if (!sentence.isEmpty()
              && !zone.isEmpty()
              && entry.getFormat() >= FeatureLevel.ONE_LIFE_CYCLE) {
            owners.add(AuditEntry.Owner.newBuilder().setOrigin(zone).build());
          }
        };
    for (var key : change.getRemoveList()) {
      before
          .get(key.getKind(), key.getName())
          .ifPresent(
              old -> describe.accept(key, SettingKinds.of(key.getKind()).removed.apply(old)));
    }
    for (var setting : change.getSetList()) {
      var key = setting.getKey();
      describe.accept(
          key,
          SettingKinds.of(key.getKind())
              .changed
              .of(before.get(key.getKind(), key.getName()), setting));
    }
    sentences.removeIf(String::isEmpty);
    return sentences.isEmpty()
        ? Optional.empty()
        : Optional.of(
            AuditEntry.newBuilder()
                .setTimeMillis(entry.getTimeMillis())
                .setIndex(index)
                .setAuthor(change.getAuthor())
                .setNode(change.getNode())
                .setRequestId(change.getRequestId())
                .addAllSettings(sentences)
                .addAllSettingZones(owners));
  }
}
