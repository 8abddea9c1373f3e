package io.swarmdns.authority.sim;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.ZoneDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A deliberately simple reference model of zone histories and settings, derived from the log
/// entries.
final class HistoryModel {
  private static final int STEPS_MAX = 1_000;
  private static final long BYTES_MAX = 4L << 20;

  /// An allowance for the summaries of a record that the node has discarded.
  private static final int SUMMARY_BYTES_MAX = 256;

  private final Map<ZoneId, List<HistoryRecord>> histories = new TreeMap<>();
  private final Map<SettingKey, Setting> settings = new HashMap<>();

  /// Records a committed changeset.
  void onCommitted(LogEntry entry, FinishedChangeset changeset) {
    for (var zone : changeset.getZonesList()) {
      var id = ZoneId.decode(zone.getOrigin().toByteArray());
      boolean kept = entry.getFormat() >= 2 && !isMoveCopy(id);
      if (!kept && (!zone.hasAfter() || isDeleted(id))) {
        histories.remove(id);
      }
      if (!kept && !zone.hasAfter()) {
        continue;
      }
      var record =
          HistoryRecord.newBuilder()
              .setAfter(zone.hasAfter() ? zone.getAfter() : zone.getBefore())
              .setDeleted(!zone.hasAfter())
              .setTimeMillis(entry.getTimeMillis())
              .setAuthor(changeset.getAuthor())
              .setComment(changeset.getComment())
              .setSource(changeset.getSource())
              .setRequestId(changeset.getRequestId());
      if (changeset.hasDynamic()) {
        record.setDynamic(changeset.getDynamic());
      }
      if (zone.hasBefore()) {
        record.setBefore(zone.getBefore());
      }
      if (zone.hasChanges() || !zone.hasAfter()) {
        record.setChanges(zone.getChanges());
      }
      histories.computeIfAbsent(id, _ -> new ArrayList<>()).add(record.build());
    }
  }

  private boolean isDeleted(ZoneId zone) {
    return histories.containsKey(zone) && histories.get(zone).getLast().getDeleted();
  }

  /// Whether the zone is being created or removed by a move between placement groups, and not by a
  /// user.
  private boolean isMoveCopy(ZoneId zone) {
    var key = Settings.key(SettingKey.Kind.PLACED_ZONE, zone.toString());
    var placed = settings.getOrDefault(key, Setting.getDefaultInstance()).getPlacedZone();
    return !placed.getMove().isEmpty() && (!placed.hasMovesFrom() || placed.getGroup() != 0);
  }

  /// Converts a history record to the form that the log has. The log has no summaries of replaced
  /// TTLs and reused serials, because each node derives them. The other difference is for a zone
  /// that was recreated with the content it had when it was deleted: its history records a step
  /// that changes only the serial.
  private static HistoryRecord asLogged(HistoryRecord stored, HistoryRecord logged) {
    var here = stored.toBuilder().clearReplacedTtls().clearReusedSerials().build();
    if (!here.hasBefore() || logged.hasBefore()) {
      return here;
    }
    var changes = ZoneMessages.changes(here.getChanges().getChangesList());
    var before = ZoneDigest.of(here.getBefore().getDigest().toByteArray());
    var after = ZoneDigest.of(here.getAfter().getDigest().toByteArray());
    if (changes.size() != 1
        || changes.getFirst().type() != RrType.SOA
        || !DigestSum.after(before, changes).equals(after)) {
      throw new InvariantViolation(
          "the history record of a recreated zone is not a serial-only change: " + here);
    }
    return here.toBuilder().clearBefore().clearChanges().build();
  }

  /// Applies a settings change to the model, and checks the result that the node reported.
  void onSettingsChange(SettingsChange change, ApplyResult result) {
    boolean holds =
        change.getExpectedList().stream()
                .allMatch(expected -> expected.equals(settings.get(expected.getKey())))
            && change.getAbsentList().stream().noneMatch(settings::containsKey);
    if (holds != result instanceof ApplyResult.Done) {
      throw new InvariantViolation(
          "a settings change has the unexpected result " + result + ": " + change);
    }
    if (holds) {
      change.getRemoveList().forEach(settings::remove);
      change.getSetList().forEach(setting -> settings.put(setting.getKey(), setting));
    }
  }

  /// Whether the accessor for the setting's kind returns the setting.
  private static boolean isFound(Settings all, Setting setting) {
    String name = setting.getKey().getName();
    return switch (setting.getValueCase()) {
      case SWARM -> all.wantedVoters() == setting.getSwarm().getWantedVoters();
      case NODE -> setting.getNode().equals(all.nodes().get(name));
      case TOKEN ->
          all.get(SettingKey.Kind.TOKEN, name)
              .map(Setting::getToken)
              .equals(Optional.of(setting.getToken()));
      case ADMIN -> all.admin(name).equals(Optional.of(setting.getAdmin()));
      case REVOCATION -> all.isRevoked(name) && !all.isRevoked(name + "0");
      case COOKIE_SECRETS -> all.cookieSecrets().equals(Optional.of(setting.getCookieSecrets()));
      case FOLLOWED_ZONE ->
          all.zoneFileNode(name).equals(Optional.of(setting.getFollowedZone().getNode()));
      case FEATURE_LEVEL -> all.featureLevel() == setting.getFeatureLevel();
      case PLACED_GROUP -> all.group(Integer.parseInt(name)).equals(setting.getPlacedGroup());
      case PLACED_ZONE -> setting.getPlacedZone().equals(all.placedZones().get(ZoneId.parse(name)));
      case SAVED_GROUP ->
          all.backups()
              .savedGroup(Integer.parseInt(name))
              .equals(Optional.of(setting.getSavedGroup()));
      // The accessor returns nothing for the journal of an older backup.
      case SAVED_JOURNAL ->
          all.backups()
              .savedJournal(Integer.parseInt(name))
              .map(setting.getSavedJournal()::equals)
              .orElse(true);
      case UNSAVED_GROUP ->
          all.backups()
              .unsavedGroup(Integer.parseInt(name))
              .equals(Optional.of(setting.getUnsavedGroup()));
      case ISSUER -> all.issuer().equals(Optional.of(setting.getIssuer()));
      case BACKUP_SIGNER ->
          all.backups().backupSigner().equals(Optional.of(setting.getBackupSigner()));
      case BACKUP_SUCCESSIONS ->
          all.backups()
              .backupSuccessions()
              .equals(setting.getBackupSuccessions().getSuccessionsList());
      case VIEW -> all.views().contains(setting.getView());
      case PRIVATE_ZONE -> all.isPrivate(ZoneId.parse(name));
      case TSIG_KEY,
          TARGET_DRAIN,
          ZONE_PROTECTION,
          GUARD_EVENT,
          TLS_CERTIFICATE,
          CLUSTER_TIME,
          LAST_GRANT,
          RESERVED_ZONE,
          IGNORED_RECORDS,
          DELEGATION,
          PENDING_SIGNING,
          LOST_GROUP,
          GRANT,
          SECONDARY,
          PRIMARY_SOURCE,
          PRIMARY_CONTACT,
          DELETED_ZONE_SERIAL,
          FOLLOWED_CATALOG,
          CATALOG_STANDING,
          CATALOG_TEMPLATE,
          OFFERED_CATALOG,
          SIGNED_ZONE,
          SIGNING_POLICY,
          KEY_SEAL,
          API_KEY,
          ZONE_METADATA,
          AUTO_PRIMARY,
          STEERING,
          BACKUP_RECIPIENT,
          BACKUP_DRILL,
          VAULT_STATE,
          VALUE_NOT_SET ->
          true;
    };
  }

  /// Returns the newest records, up to 1,000 records and 4 MiB, but at least one. The limit applies
  /// to the stored form, which includes the summaries. Both lists begin with the newest record.
  private static List<HistoryRecord> retained(
      List<HistoryRecord> logged, List<HistoryRecord> stored) {
    int count = 0;
    long bytes = 0;
    while (count < Math.min(logged.size(), STEPS_MAX)) {
      bytes +=
          count < stored.size()
              ? stored.get(count).getSerializedSize()
              : logged.get(count).getSerializedSize() + SUMMARY_BYTES_MAX;
      if (bytes > BYTES_MAX && count > 0) {
        break;
      }
      count++;
    }
    return logged.subList(0, count);
  }

  /// Checks that a node of the quiescent cluster has the model's histories and settings.
  void check(String node, GroupState state) {
    if (!new HashSet<>(state.settings().all()).equals(new HashSet<>(settings.values()))) {
      throw new InvariantViolation(
          node
              + " has settings "
              + state.settings().all()
              + ", but should have "
              + settings.values());
    }
    for (var setting : settings.values()) {
      var key = setting.getKey();
      Settings all = state.settings();
      if (!all.get(key.getKind(), key.getName()).equals(Optional.of(setting))
          || !all.all(key.getKind()).contains(setting)
          || !isFound(all, setting)) {
        throw new InvariantViolation("a lookup on " + node + " does not return setting " + setting);
      }
    }
    histories.forEach((zone, records) -> {
      var here = state.history(zone).orElse(List.of());
      var expected = retained(records.reversed(), here);
      boolean same = here.size() == expected.size();
      for (int i = 0; same && i < here.size(); i++) {
        same = asLogged(here.get(i), expected.get(i)).equals(expected.get(i));
      }
      if (!same) {
        throw new InvariantViolation(
            node + " has history " + here + " for " + zone + ", but should have " + expected);
      }
      var newest = here.stream().findFirst().filter(step -> !step.getDeleted());
      if (!state.lastChange(zone).equals(newest)) {
        throw new InvariantViolation(node + " reports the wrong last change for " + zone);
      }
    });
  }
}
