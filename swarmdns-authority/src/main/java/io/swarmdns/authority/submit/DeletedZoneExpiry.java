package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.DeletedZone;
import io.swarmdns.authority.state.DeletedZoneStore;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.proto.SteeringSetting;
import io.swarmdns.proto.VaultState;
import io.swarmdns.system.TrustedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Decides which remains of deleted zones have outlasted their retention. The leader logs the
/// result, so that applying an entry depends on no clock.
public record DeletedZoneExpiry(RetentionTime time, TrustedTime now) {
  /// The kinds of the settings that are retained for deleted zones.
  public static final Set<Kind> KINDS =
      Set.of(Kind.DELETED_ZONE_KEYS, Kind.POOL, Kind.STEERING_POLICY, Kind.DELEGATION);

  private static final Duration MARGIN = Duration.ofDays(1);

  /// Returns the deleted zones of a placement group that can no longer be undeleted.
  public List<DeletedZone> zones(GroupContents group) {
    return group.deletedZones().stream()
        .filter(zone ->
            ageMillis(
                    zone.deletion().getDeletionTime().getRetentionMillis(),
                    zone.deletion().getTimeMillis())
                > DeletedZoneStore.RETENTION_MILLIS)
        .toList();
  }

  /// Returns the change that expires deleted zones, for the log of their group.
  public static SettingsChange.Builder removal(List<DeletedZone> zones) {
    var change = SettingsChange.newBuilder();
    zones.forEach(zone ->
        change
            .addExpiredZonesBuilder()
            .setOrigin(ByteString.copyFrom(zone.zone().encode()))
            .setRequestId(zone.deletion().getRequestId()));
    return change;
  }

  /// Starts the retention of a deleted zone's setting. Other settings are returned unchanged.
  public Setting stamped(Setting setting) {
    return isRetained(setting) && setting.getRetainedSinceMillis() == 0
        ? setting.toBuilder().setRetainedSinceMillis(time.stamp(now.millis())).build()
        : setting;
  }

  /// Returns the settings that neither an undelete nor a retained backup can need.
  public List<Setting> settings(Settings cluster) {
    var backups = cluster.backups();
    if (!backups.unsaved().isEmpty()) {
      return List.of(); // The newest backup is kept at any age, and may still have the zones.
    }
    var vaults = new ArrayList<VaultState>();
    if (!backups.savedGroups().isEmpty()) {
      var names = backups.vaultNames();
      if (names.isEmpty()) {
        return List.of(); // A node may write to vaults that the others do not know.
      }
      var states = backups.vaultStates();
      names
          .get()
          .forEach(name -> vaults.add(states.getOrDefault(name, VaultState.getDefaultInstance())));
    }
    return KINDS.stream()
        .flatMap(kind -> cluster.all(kind).stream())
        .filter(setting -> isRetained(setting) && setting.getRetainedSinceMillis() != 0)
        .filter(setting -> hasExpired(ageMillis(setting.getRetainedSinceMillis(), 0), vaults))
        .toList();
  }

  private boolean hasExpired(long ageMillis, List<VaultState> vaults) {
    long backupsKeptMillis = 0;
    for (var vault : vaults) {
      // The state of a dead node, or of a vault that the leader does not have, is not updated. If
      // that state precedes the deletion, it omits the backups that the deletion has outdated.
      boolean isReadSinceDeletion = now.millis() - vault.getReadMillis() < ageMillis;
      if (!vault.getVerified() || !vault.getFailure().isEmpty() || !isReadSinceDeletion) {
        return false;
      }
      backupsKeptMillis = Math.max(backupsKeptMillis, keptMillis(vault));
    }
    return ageMillis > DeletedZoneStore.RETENTION_MILLIS + backupsKeptMillis + MARGIN.toMillis();
  }

  /// A backup ages from the creation of its successor, so the period alone is no upper bound.
  private long keptMillis(VaultState vault) {
    long outdatedSince = vault.getOutdatedSinceMillis();
    long oldestBackupAgeMillis = outdatedSince == 0 ? 0 : time.at(now) - outdatedSince;
    return Math.max(vault.getConfiguration().getKeptMillis(), oldestBackupAgeMillis);
  }

  private static boolean isRetained(Setting setting) {
    return setting.getKey().getKind() == Kind.DELETED_ZONE_KEYS
        || setting.getDelegation().getStage() == ManagedDelegation.Stage.REMOVED
        || setting.getSteering().getLifetime() == SteeringSetting.Lifetime.ZONE_DELETED;
  }

  private long ageMillis(long stamp, long calendarMillis) {
    return time.at(now) - time.createdMillis(stamp, calendarMillis);
  }
}
