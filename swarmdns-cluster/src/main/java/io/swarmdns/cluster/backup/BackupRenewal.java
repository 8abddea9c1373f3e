package io.swarmdns.cluster.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.PointDates;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.vault.VaultRegistry;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.NodeClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Decides when a backup must be replaced although its data has not changed, and dates the next
/// one.
///
/// @param every the interval between backups
/// @param locks the periods for which the buckets lock new objects, shortest first
/// @param signer the fingerprint of the signer of new backups
record BackupRenewal(
    Settings cluster, long nowMillis, Duration every, List<Duration> locks, ByteString signer) {

  private static final Duration DAMAGED_AGE_MIN = Duration.ofHours(1);

  static BackupRenewal of(ClusterContext context, VaultRegistry holders, Duration every) {
    var cluster = context.state().settings();
    var signer =
        context
            .trust()
            .identity()
            .issuerKey()
            .map(keys -> BackupSigners.fingerprint(keys.signer()))
            .or(() -> cluster.backups().backupSigner().map(SignerKeys::getEd25519));
    return new BackupRenewal(
        cluster, context.clock().millis(), every, holders.locks(), signer.orElse(ByteString.EMPTY));
  }

  /// A new backup consists only of new objects, so it renews the locks without further permissions.
  boolean isDue(SavedGroup saved) {
    return saved.getAsked() < cluster.backupsRequested()
        || saved.getTimeMillis() > nowMillis + NodeClock.SKEW_MAX.toMillis()
        || !saved.getProtection().equals(protection())
        || (!locks.isEmpty() && isOld(saved));
  }

  /// Returns whether a vault's copy of a backup is damaged beyond repair. The minimum age limits
  /// the backups that a faulty vault can cause.
  boolean isDamaged(ObjectName point, SavedGroup saved) {
    return nowMillis - saved.getTimeMillis()
            >= Math.min(every.toMillis(), DAMAGED_AGE_MIN.toMillis())
        && cluster.backups().vaultStates().values().stream()
            .anyMatch(state -> state.getRenewalsList().contains(point.text()));
  }

  boolean isOld(SavedGroup saved) {
    return nowMillis - saved.getTimeMillis() >= interval().toMillis();
  }

  private Duration interval() {
    return locks.isEmpty() ? every : Collections.min(List.of(every, locks.getFirst().dividedBy(2)));
  }

  private ByteString protection() {
    var hash = ObjectName.sha256();
    hash.update(signer.toByteArray());
    hash.update(locks.toString().getBytes(StandardCharsets.US_ASCII));
    cluster
        .all(Kind.BACKUP_RECIPIENT)
        .forEach(
            setting -> hash.update(setting.getBackupRecipient().getRecipientBytes().toByteArray()));
    return ByteString.copyFrom(hash.digest());
  }

  /// Starts the record of the next backup. Its sequence number is derived from the time, to avoid a
  /// collision with a backup that was never recorded.
  SavedGroup.Builder next(Optional<SavedGroup> last) {
    return SavedGroup.newBuilder()
        .setSequence(Math.max(last.map(SavedGroup::getSequence).orElse(0L) + 1, nowMillis / 1000))
        .setTimeMillis(nowMillis)
        .setNextMillis(nowMillis + interval().toMillis())
        .setAsked(cluster.backupsRequested())
        .setProtection(protection());
  }

  PointDates dates() {
    return new PointDates(
        nowMillis, RetentionTime.of(cluster).map(time -> time.stamp(nowMillis)).orElse(0L));
  }
}
