package io.swarmdns.authority.sim;

import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.FinishedChangeset;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.DigestSum;
import io.swarmdns.zone.store.ZoneDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What the zones' histories and the settings should have come to, written down from the log's
/// entries as plainly as can be.
final class HistoryModel {
  private static final int STEPS_MAX = 1_000;
  private static final long BYTES_MAX = 4L << 20;

  private final Map<DomainName, List<HistoryRecord>> histories = new TreeMap<>();
  private final Map<SettingKey, Setting> settings = new HashMap<>();

  /// A changeset that the log says is done.
  void onCommitted(LogEntry entry, FinishedChangeset changeset) {
    for (var zone : changeset.getZonesList()) {
      var origin = DomainName.ofWire(zone.getOrigin().toByteArray(), 0, zone.getOrigin().size());
      boolean kept = entry.getFormat() >= 2 && !isMoveCopy(origin);
      if (!kept && (!zone.hasAfter() || isDeleted(origin))) {
        histories.remove(origin);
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
              .setRequestId(changeset.getRequestId());
      if (zone.hasBefore()) {
        record.setBefore(zone.getBefore());
      }
      if (zone.hasChanges() || !zone.hasAfter()) {
        record.setChanges(zone.getChanges());
      }
      histories.computeIfAbsent(origin, _ -> new ArrayList<>()).add(record.build());
    }
  }

  private boolean isDeleted(DomainName origin) {
    return histories.containsKey(origin) && histories.get(origin).getLast().getDeleted();
  }

  /// Whether a move between placement groups makes and removes the zone: not people.
  private boolean isMoveCopy(DomainName origin) {
    var key = Settings.key(SettingKey.Kind.PLACED_ZONE, origin.toString());
    var placed = settings.getOrDefault(key, Setting.getDefaultInstance()).getPlacedZone();
    return !placed.getMove().isEmpty() && (!placed.hasMovesFrom() || placed.getGroup() != 0);
  }

  /// A zone that came back as it was deleted has a step that changes its serial alone; all else is
  /// as the log has it.
  private static HistoryRecord asLogged(HistoryRecord here, HistoryRecord logged) {
    if (!here.hasBefore() || logged.hasBefore()) {
      return here;
    }
    var changes = ZoneMessages.changes(here.getChanges().getChangesList());
    var before = ZoneDigest.of(here.getBefore().getDigest().toByteArray());
    var after = ZoneDigest.of(here.getAfter().getDigest().toByteArray());
    if (changes.size() != 1
        || changes.getFirst().type() != RrType.SOA
        || !DigestSum.after(before, changes).equals(after)) {
      throw new InvariantViolation("a step that leads elsewhere: " + here);
    }
    return here.toBuilder().clearBefore().clearChanges().build();
  }

  /// A change of settings, with what the log says became of it.
  void onSettingsChange(SettingsChange change, ApplyResult result) {
    boolean holds =
        change.getExpectedList().stream()
                .allMatch(expected -> expected.equals(settings.get(expected.getKey())))
            && change.getAbsentList().stream().noneMatch(settings::containsKey);
    if (holds != result instanceof ApplyResult.Done) {
      throw new InvariantViolation("a change of settings came to " + result + ": " + change);
    }
    if (holds) {
      change.getRemoveList().forEach(settings::remove);
      change.getSetList().forEach(setting -> settings.put(setting.getKey(), setting));
    }
  }

  /// Whether a setting is found by what asks for those of its kind.
  private static boolean isFound(Settings all, Setting setting) {
    String name = setting.getKey().getName();
    return switch (setting.getValueCase()) {
      case SWARM -> all.wantedVoters() == setting.getSwarm().getWantedVoters();
      case NODE -> setting.getNode().equals(all.nodes().get(name));
      case TOKEN -> all.token(name).equals(Optional.of(setting.getToken()));
      case ADMIN -> all.admin(name).equals(Optional.of(setting.getAdmin()));
      case REVOCATION -> all.isRevoked(name) && !all.isRevoked(name + "0");
      case COOKIE_SECRETS -> all.cookieSecrets().equals(Optional.of(setting.getCookieSecrets()));
      case FOLLOWED_ZONE ->
          all.zoneFileNode(name).equals(Optional.of(setting.getFollowedZone().getNode()));
      case FEATURE_LEVEL -> all.featureLevel() == setting.getFeatureLevel();
      case PLACED_GROUP -> all.group(Integer.parseInt(name)).equals(setting.getPlacedGroup());
      case PLACED_ZONE ->
          setting.getPlacedZone().equals(all.placedZones().get(DomainName.parse(name)));
      case SAVED_GROUP ->
          all.savedGroup(Integer.parseInt(name)).equals(Optional.of(setting.getSavedGroup()));
      // Of another backup than the newest it says nothing.
      case SAVED_JOURNAL ->
          all.savedJournal(Integer.parseInt(name))
              .map(setting.getSavedJournal()::equals)
              .orElse(true);
      case UNSAVED_GROUP ->
          all.unsavedGroup(Integer.parseInt(name)).equals(Optional.of(setting.getUnsavedGroup()));
      case ISSUER -> all.issuer().equals(Optional.of(setting.getIssuer()));
      case BACKUP_SIGNER -> all.backupSigner().equals(Optional.of(setting.getBackupSigner()));
      case BACKUP_SUCCESSIONS ->
          all.backupSuccessions().equals(setting.getBackupSuccessions().getSuccessionsList());
      case TSIG_KEY,
          GRANT,
          SECONDARY,
          PRIMARY_SOURCE,
          PRIMARY_CONTACT,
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
          BACKUP_RECIPIENT,
          BACKUP_DRILL,
          VALUE_NOT_SET ->
          true;
    };
  }

  /// The newest 1,000 steps, or as many of them as have 4 MiB; one at least.
  private static List<HistoryRecord> retained(List<HistoryRecord> oldestFirst) {
    int from = oldestFirst.size();
    long bytes = 0;
    for (int i = oldestFirst.size() - 1; i >= 0 && oldestFirst.size() - i <= STEPS_MAX; i--) {
      bytes += oldestFirst.get(i).getSerializedSize();
      if (bytes > BYTES_MAX && from < oldestFirst.size()) {
        break;
      }
      from = i;
    }
    return oldestFirst.subList(from, oldestFirst.size());
  }

  /// A node at rest has these histories and settings.
  void check(String node, GroupState state) {
    if (!new HashSet<>(state.settings().all()).equals(new HashSet<>(settings.values()))) {
      throw new InvariantViolation(
          node + " has settings " + state.settings().all() + ", should have " + settings.values());
    }
    for (var setting : settings.values()) {
      var key = setting.getKey();
      Settings all = state.settings();
      if (!all.get(key.getKind(), key.getName()).equals(Optional.of(setting))
          || !all.all(key.getKind()).contains(setting)
          || !isFound(all, setting)) {
        throw new InvariantViolation(node + " does not find setting " + setting);
      }
    }
    histories.forEach((origin, records) -> {
      var expected = retained(records).reversed();
      var here = state.history(origin).orElse(List.of());
      boolean same = here.size() == expected.size();
      for (int i = 0; same && i < here.size(); i++) {
        same = asLogged(here.get(i), expected.get(i)).equals(expected.get(i));
      }
      if (!same) {
        throw new InvariantViolation(
            node + " has history " + here + " of " + origin + ", should have " + expected);
      }
      var newest = here.stream().findFirst().filter(step -> !step.getDeleted());
      if (!state.lastChange(origin).equals(newest)) {
        throw new InvariantViolation(node + " has another last change of " + origin);
      }
    });
  }
}
