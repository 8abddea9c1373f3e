package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.DeletedZone;
import io.swarmdns.authority.state.DeletedZoneStore;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.proto.ManagedDelegation;
import io.swarmdns.proto.Role;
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
  ///
  /// @param backupsKept the longest time for which a vault keeps a backup
  /// @param externalVaults the names of the external vaults that are configured now
  public List<Setting> settings(
      Settings cluster, Duration backupsKept, List<String> externalVaults) {
    if (!cluster.backups().unsaved().isEmpty()) {
      return List.of(); // The newest backup is kept at any age, and may still have the zones.
    }
    if (areBackupsUnknown(cluster, externalVaults)) {
      return List.of();
    }
    var margin =
        cluster.backups().savedGroups().isEmpty() ? Duration.ofDays(1) : backupsKept.plusDays(1);
    // A backup ages from the creation of its successor, so the period alone is no upper bound.
    long oldestBackupAgeMillis =
        cluster.backups().vaultStates().values().stream()
            .mapToLong(VaultState::getOutdatedSinceMillis)
            .filter(stamp -> stamp != 0)
            .map(stamp -> time.at(now) - stamp)
            .max()
            .orElse(0);
    long keptMillis =
        Math.max(margin.toMillis(), oldestBackupAgeMillis + Duration.ofDays(1).toMillis());
    return KINDS.stream()
        .flatMap(kind -> cluster.all(kind).stream())
        .filter(setting -> isRetained(setting) && setting.getRetainedSinceMillis() != 0)
        .filter(setting ->
            ageMillis(setting.getRetainedSinceMillis(), 0)
                > DeletedZoneStore.RETENTION_MILLIS + keptMillis)
        .toList();
  }

  /// The retained backups are unknown until the vault of every node and every external vault has
  /// been verified. Former nodes and vaults do not count.
  private static boolean areBackupsUnknown(Settings cluster, List<String> externalVaults) {
    if (cluster.featureLevel() < FeatureLevel.VAULT_STATES
        || cluster.backups().savedGroups().isEmpty()) {
      return false; // No vault records its state.
    }
    var vaults = new ArrayList<>(externalVaults);
    for (var node : cluster.nodes().entrySet()) {
      if (node.getValue().getRole() != Role.WITNESS) {
        vaults.add(node.getKey());
      }
    }
    var states = cluster.backups().vaultStates();
    for (String vault : vaults) {
      var state = states.getOrDefault(vault, VaultState.getDefaultInstance());
      // A node takes its first read time from an earlier release, which has not dated the backups.
      if (!state.getVerified() || state.getReadMillis() == 0) {
        return true;
      }
    }
    return false;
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
