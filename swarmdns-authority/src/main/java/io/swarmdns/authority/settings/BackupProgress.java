package io.swarmdns.authority.settings;

import io.swarmdns.proto.Role;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.Succession;
import io.swarmdns.proto.Successions;
import io.swarmdns.proto.Unsaved;
import io.swarmdns.proto.VaultState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/// Reads the settings that record which data is backed up, and with which signing keys.
public record BackupProgress(Settings settings) {
  /// The name of the setting that links the backup signing keys of former clusters to this cluster,
  /// after a restore.
  private static final String FORMER = "former";

  /// Returns the newest backup of a placement group, or empty if there is none.
  public Optional<SavedGroup> savedGroup(int number) {
    return settings.get(Kind.SAVED_GROUP, Integer.toString(number)).map(Setting::getSavedGroup);
  }

  /// If a placement group's backup is failing, returns the reason and the time at which the backup
  /// became due. Otherwise returns empty.
  public Optional<Unsaved> unsavedGroup(int number) {
    return settings.get(Kind.UNSAVED_GROUP, Integer.toString(number)).map(Setting::getUnsavedGroup);
  }

  /// Returns how far a placement group's backup journal extends beyond the newest backup, or empty
  /// if nothing has changed since that backup.
  public Optional<SavedJournal> savedJournal(int number) {
    long sequence = savedGroup(number).map(SavedGroup::getSequence).orElse(0L);
    return settings
        .get(Kind.SAVED_JOURNAL, Integer.toString(number))
        .map(Setting::getSavedJournal)
        .filter(journal -> journal.getSequence() == sequence);
  }

  /// Returns the newest backup of each placement group that has one, by group number.
  public NavigableMap<Integer, SavedGroup> savedGroups() {
    return settings.byNumber(Kind.SAVED_GROUP, Setting::getSavedGroup);
  }

  /// Returns the public keys of the cluster's backup signer, or empty before the first backup.
  /// Nodes keep only backups that are signed with these keys.
  public Optional<SignerKeys> backupSigner() {
    return settings.get(Kind.BACKUP_SIGNER, Settings.SINGLETON).map(Setting::getBackupSigner);
  }

  /// Returns the chain of authenticated statements that links this cluster's backup signing key to
  /// the keys of the former clusters from which this cluster was restored.
  public List<Succession> backupSuccessions() {
    return settings
        .get(Kind.BACKUP_SIGNER, FORMER)
        .map(former -> former.getBackupSuccessions().getSuccessionsList())
        .orElse(List.of());
  }

  /// Returns the newest backup of a node's own files, or empty if there is none.
  public Optional<SavedGroup> savedFiles(String node) {
    return settings.get(Kind.SAVED_FILES, node).map(Setting::getSavedGroup);
  }

  /// Returns the recorded state of each vault, by the name of its node or external vault.
  public NavigableMap<String, VaultState> vaultStates() {
    var states = new TreeMap<String, VaultState>();
    for (var setting : settings.all(Kind.VAULT_STATE)) {
      states.put(setting.getVaultState().getHolder(), setting.getVaultState());
    }
    return states;
  }

  /// Returns the names of all vaults: the nodes except witnesses, and the external vaults of any of
  /// these nodes. The result is empty while a node has not recorded its configuration.
  public Optional<Set<String>> vaultNames() {
    var states = vaultStates();
    var names = new TreeSet<String>();
    for (var node : settings.nodes().entrySet()) {
      if (node.getValue().getRole() != Role.WITNESS) {
        var state = states.get(node.getKey());
        if (state == null || !state.hasConfiguration()) {
          return Optional.empty();
        }
        names.add(node.getKey());
        names.addAll(state.getConfiguration().getExternalVaultsList());
      }
    }
    return Optional.of(names);
  }

  /// Returns the key of the setting with a vault's state. A name that is too long for a key is
  /// replaced by its hash.
  public static SettingKey vaultStateKey(String holder) {
    boolean fits = holder.length() <= SettingsValidator.NAME_LENGTH_MAX;
    return Settings.key(
        Kind.VAULT_STATE,
        fits ? holder : UUID.nameUUIDFromBytes(holder.getBytes(StandardCharsets.UTF_8)).toString());
  }

  /// Returns how long the most overdue placement group backup has been due. Empty if no backup is
  /// overdue, or if no backup recipient is configured.
  public Optional<Duration> backupOverdue(Instant now) {
    if (settings.all(Kind.BACKUP_RECIPIENT).isEmpty()) {
      return Optional.empty();
    }
    return Stream.concat(Stream.of(0), settings.groups().keySet().stream())
        .flatMap(group -> backupDueMillis(group).stream())
        .min(Comparator.naturalOrder())
        .map(Instant::ofEpochMilli)
        .filter(now::isAfter)
        .map(next -> Duration.between(next, now));
  }

  /// Returns the placement groups and node files for which the last backup attempt failed.
  public List<Unsaved> unsaved() {
    if (settings.all(Kind.BACKUP_RECIPIENT).isEmpty()) {
      return List.of();
    }
    var ofGroups =
        Stream.concat(Stream.of(0), settings.groups().keySet().stream())
            .flatMap(group ->
                unsavedGroup(group)
                    .map(each -> each.toBuilder().setWhat("placement group " + group).build())
                    .stream());
    var ofNodes =
        settings.nodes().keySet().stream()
            .flatMap(node -> savedFiles(node).stream())
            .flatMap(files -> files.getUnsavedList().stream());
    return Stream.concat(ofGroups, ofNodes).toList();
  }

  /// Returns the time at which a placement group's next backup is due, which can be in the past.
  /// Returns empty if nothing has changed since the last backup.
  public Optional<Long> backupDueMillis(int group) {
    var unsaved = unsavedGroup(group);
    if (unsaved.isPresent()) {
      return unsaved.map(Unsaved::getSinceMillis);
    }
    if (group == 0 && savedGroup(0).isEmpty()) {
      // The first backup is due as soon as the first backup recipient has been added.
      return settings.all(Kind.BACKUP_RECIPIENT).stream()
          .map(setting -> setting.getBackupRecipient().getAddedMillis())
          .min(Comparator.naturalOrder());
    }
    return savedGroup(group)
        .filter(_ -> savedJournal(group).isPresent())
        .map(SavedGroup::getNextMillis);
  }

  /// Builds the setting that stores the given backup signer successions.
  public static Setting successionsSetting(List<Succession> successions) {
    return Setting.newBuilder()
        .setKey(Settings.key(Kind.BACKUP_SIGNER, FORMER))
        .setBackupSuccessions(Successions.newBuilder().addAllSuccessions(successions))
        .build();
  }
}
