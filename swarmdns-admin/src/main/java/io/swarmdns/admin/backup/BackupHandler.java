package io.swarmdns.admin.backup;

import io.swarmdns.admin.rpc.Actor;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.Arguments;
import io.swarmdns.admin.rpc.SettingsChanges;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.cluster.backup.vault.ExternalVaults;
import io.swarmdns.proto.AddRecipientRequest;
import io.swarmdns.proto.BackupRecipient;
import io.swarmdns.proto.BackupsReply;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.RecipientInfo;
import io.swarmdns.proto.RemoveRecipientRequest;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SavedGroupInfo;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.Unsaved;
import io.swarmdns.proto.VaultInfo;
import io.swarmdns.proto.VaultState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Reports the backup status, starts backups on request, and manages the backup recipients. A
/// recipient is a public key for which backups are encrypted.
public record BackupHandler(AdminContext context) {
  /// Each recipient adds 1.2 kB and some processing time to every backup.
  public static final int RECIPIENTS_MAX = 20;

  /// How long a backup may be due before it is reported as overdue. Until then, the backup is
  /// usually still running.
  private static final long OVERDUE_MILLIS_MIN = 60_000;

  public BackupsReply get(ExternalVaults external) {
    var now = context.clusterSettings();
    var reply = BackupsReply.newBuilder().setAsked(now.backupsRequested());
    context.nodeInfo().backupSigner().get().ifPresent(reply::setSigner);
    for (var setting : now.all(Kind.BACKUP_RECIPIENT)) {
      reply.addRecipients(
          RecipientInfo.newBuilder()
              .setName(setting.getKey().getName())
              .setRecipient(setting.getBackupRecipient().getRecipient())
              .setAddedMillis(setting.getBackupRecipient().getAddedMillis()));
    }
    now.get(Kind.BACKUP_DRILL, Settings.SINGLETON)
        .map(Setting::getBackupDrill)
        .ifPresent(reply::setDrill);
    var withZones = new HashSet<Integer>();
    withZones.add(0);
    now.placedZones().values().forEach(zone -> withZones.add(zone.getGroup()));
    var groups = new TreeSet<>(now.groups().keySet());
    groups.addAll(withZones);
    for (int group : groups) {
      var saved = now.backups().savedGroup(group);
      var late = overdue(now, group);
      // A group without zones has nothing to back up, so it is normally omitted.
      if (saved.isPresent() || late.isPresent() || withZones.contains(group)) {
        var info = SavedGroupInfo.newBuilder().setGroup(group);
        saved.ifPresent(info::setSaved);
        now.backups().savedJournal(group).ifPresent(info::setJournal);
        late.ifPresent(info::setUnsaved);
        reply.addGroups(info);
      }
    }
    for (var setting : now.all(Kind.SAVED_FILES)) {
      reply.addFilesBuilder().setNode(setting.getKey().getName()).setSaved(setting.getSavedGroup());
    }
    return reply.addAllVaults(vaults(now, external)).build();
  }

  private static List<VaultInfo> vaults(Settings now, ExternalVaults external) {
    var vaults = new ArrayList<VaultInfo>();
    var states = now.backups().vaultStates();
    for (var node : now.all(Kind.NODE)) {
      if (node.getNode().getRole() != Role.WITNESS) {
        vaults.add(vault(node.getKey().getName(), states).build());
      }
    }
    for (String name : external.names()) {
      vaults.add(
          vault(name, states)
              .setExternal(true)
              .setProblem(external.problem(name).orElse(""))
              .build());
    }
    return vaults;
  }

  private static VaultInfo.Builder vault(String name, Map<String, VaultState> states) {
    var vault = VaultInfo.newBuilder().setName(name);
    Optional.ofNullable(states.get(name)).ifPresent(vault::setState);
    return vault;
  }

  /// Returns the time at which the group's backup became due, and the reason for the delay if a
  /// node has reported one. Returns empty if the backup is not overdue.
  private Optional<Unsaved> overdue(Settings now, int group) {
    if (now.all(Kind.BACKUP_RECIPIENT).isEmpty()) {
      return Optional.empty();
    }
    return now.backups()
        .unsavedGroup(group)
        .or(() ->
            now.backups()
                .backupDueMillis(group)
                .filter(due -> due + OVERDUE_MILLIS_MIN < context.clock().millis())
                .map(due -> Unsaved.newBuilder().setSinceMillis(due).build()));
  }

  /// Validates a recipient, and returns its setting.
  public Setting.Builder recipient(AddRecipientRequest request) {
    var name = Arguments.name(request.getName());
    String recipient;
    try {
      recipient = Recipient.parse(request.getRecipient()).toString();
    } catch (IllegalArgumentException e) {
      throw Arguments.invalid("invalid backup recipient: " + e.getMessage());
    }
    return SettingsChanges.setting(Kind.BACKUP_RECIPIENT, name)
        .setBackupRecipient(
            BackupRecipient.newBuilder()
                .setRecipient(recipient)
                .setAddedMillis(context.clock().millis()));
  }

  public Done addRecipient(Actor actor, AddRecipientRequest request) throws InterruptedException {
    var added = recipient(request);
    var name = added.getKey().getName();
    return context.change(
        actor,
        now -> {
          if (now.get(Kind.BACKUP_RECIPIENT, name).isPresent()) {
            throw Arguments.alreadyExists(
                "backup recipient " + name + " already exists; remove it first");
          }
          if (now.all(Kind.BACKUP_RECIPIENT).size() >= RECIPIENTS_MAX) {
            throw Arguments.exhausted(
                "the limit of "
                    + RECIPIENTS_MAX
                    + " backup recipients has been reached; remove a recipient first");
          }
          return SettingsChanges.create(added);
        });
  }

  public Done removeRecipient(Actor actor, RemoveRecipientRequest request)
      throws InterruptedException {
    var missing = "backup recipient " + Arguments.printable(request.getName()) + " not found";
    return context.change(
        actor,
        now ->
            SettingsChanges.remove(
                now.get(Kind.BACKUP_RECIPIENT, request.getName())
                    .orElseThrow(() -> Arguments.notFound(missing))));
  }

  /// Requests a backup by incrementing a counter in the settings, which the leader of each
  /// placement group watches.
  public Done backUpNow(Actor actor) throws InterruptedException {
    return context.changeIfNeeded(
        actor,
        now -> {
          if (now.all(Kind.BACKUP_RECIPIENT).isEmpty()) {
            throw Arguments.failedPrecondition(
                "cannot create a backup, because there is no recipient to encrypt it for;"
                    + " run swarmctl backup keygen NAME, then swarmctl backup recipients add NAME NAME.pub");
          }
          return SettingsChanges.policy(
              now, policy -> policy.setBackupsAsked(now.backupsRequested() + 1));
        });
  }
}
