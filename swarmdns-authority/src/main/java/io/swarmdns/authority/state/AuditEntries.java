package io.swarmdns.authority.state;

import com.google.protobuf.Message;
import io.swarmdns.authority.settings.SettingKinds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.proto.AuditEntry;
import io.swarmdns.proto.AuditedZone;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord.Source;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.ZoneResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Builds audit log entries from committed changesets and settings changes.
final class AuditEntries {
  private static final Set<Source> ROUTINE =
      Set.of(Source.SIGNER, Source.DERIVATION, Source.PRIMARY_SERVER, Source.CATALOG);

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
    if (EntryRules.of(entry).usesRetentionTime()) {
      audited
          .setRoutine(isRoutine(changeset))
          .setEarliestMillis(entry.getDeletionTime().getEarliestMillis());
    }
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

  private static boolean isRoutine(FinishedChangeset changeset) {
    return ROUTINE.contains(changeset.getSource())
        && changeset.getZonesList().stream().allMatch(zone -> zone.hasBefore() && zone.hasAfter());
  }

  /// Returns whether a change is an automatic step of a key rollover, or a renewal of the cookie
  /// secret.
  private static boolean isRoutine(SettingsChange change) {
    return (change.getAuthor().equals(Resigning.AUTHOR) || change.getAuthor().startsWith("node "))
        && change.getRemoveCount() == 0
        && change.getSetList().stream()
            .allMatch(setting -> setting.hasSignedZone() || setting.hasCookieSecrets());
  }

  /// Builds the audit entry for a settings change. Returns empty for internal bookkeeping, such as
  /// the progress of backups.
  ///
  /// @param before the settings before the change
  static Optional<AuditEntry.Builder> of(
      long index, LogEntry entry, SettingsChange change, Settings before) {
    boolean namesZones = EntryRules.of(entry).tracksReferences();
    var sentences = new ArrayList<String>();
    var owners = new LinkedHashSet<AuditEntry.Owner>();
    BiConsumer<SettingKey, String> describe =
        (key, sentence) -> {
          sentences.add(sentence);
          var zone = SettingKinds.of(key.getKind()).owningZone(key);
          if (!sentence.isEmpty() && !zone.isEmpty() && namesZones) {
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
                .setComment(change.getComment())
                .setRequestId(change.getRequestId())
                .setRoutine(EntryRules.of(entry).usesRetentionTime() && isRoutine(change))
                .addAllSettings(sentences)
                .addAllSettingZones(owners)
                .addAllZoneTrees(namesZones ? zoneTrees(change, before) : List.of()));
  }

  /// Returns the zones whose terms change. Adding a zone to a secondary server does not concern the
  /// server's other zones.
  private static List<AuditEntry.Owner> zoneTrees(SettingsChange change, Settings before) {
    var removals =
        change.getRemoveList().stream().map(key -> Setting.newBuilder().setKey(key).build());
    return Stream.concat(removals, change.getSetList().stream())
        .flatMap(setting -> {
          var key = setting.getKey();
          var old =
              before
                  .get(key.getKind(), key.getName())
                  .map(AuditEntries::termsByZone)
                  .orElse(Map.of());
          var now = termsByZone(setting);
          return Stream.concat(old.keySet().stream(), now.keySet().stream())
              .filter(zone -> !Objects.equals(old.get(zone), now.get(zone)));
        })
        .distinct()
        .sorted()
        .map(zone -> AuditEntry.Owner.newBuilder().setOrigin(zone).build())
        .toList();
  }

  /// Splits a grant or a secondary server by zone. Other settings have no such terms.
  private static Map<String, Message> termsByZone(Setting setting) {
    var terms = new HashMap<String, Message>();
    if (setting.hasGrant()) {
      var common = setting.getGrant().toBuilder().clearZones().build();
      orRoot(setting.getGrant().getZonesList()).forEach(zone -> terms.put(zone, common));
    } else if (setting.hasSecondary()) {
      var server = setting.getSecondary();
      var common = server.toBuilder().clearZones().clearKeyOverrides().build();
      orRoot(server.getZonesList()).forEach(zone -> terms.put(zone, common));
      for (var override : server.getKeyOverridesList()) {
        terms.put(override.getZone(), common.toBuilder().setKey(override.getKey()).build());
      }
    }
    return terms;
  }

  private static List<String> orRoot(List<String> zones) {
    return zones.isEmpty() ? List.of(".") : zones;
  }
}
