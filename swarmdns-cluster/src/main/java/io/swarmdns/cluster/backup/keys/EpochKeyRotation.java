package io.swarmdns.cluster.backup.keys;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Provides the key with which this node encrypts backups. A new key is generated every hour and
/// whenever the recipients, the signer or the lock periods change. A requested backup also gets a
/// new key, because that request is the remedy for a damaged key object. The unencrypted key exists
/// only in memory. Thread-safe.
public final class EpochKeyRotation {
  private static final Duration AGE_MAX = Duration.ofHours(1);

  private final Vault vault;
  private final InstantSource clock;
  private final SecureRandom random;
  private final Supplier<List<Duration>> lockPeriods;
  private @Nullable Current current;

  private record Current(
      Epoch epoch,
      SignerKeys signer,
      List<Setting> recipients,
      List<Duration> locks,
      int requests,
      Instant created) {}

  /// @param vault stores the keys, wrapped for each recipient
  public EpochKeyRotation(
      Vault vault, InstantSource clock, SecureRandom random, Supplier<List<Duration>> lockPeriods) {
    this.lockPeriods = lockPeriods;
    this.vault = vault;
    this.clock = clock;
    this.random = random;
  }

  /// Returns the recipients that can decrypt new backups.
  public static List<Recipient> recipients(Settings settings) {
    return settings.all(Kind.BACKUP_RECIPIENT).stream()
        .map(setting ->
            Recipient.parse(setting.getBackupRecipient().getRecipient())
                .named(setting.getKey().getName()))
        .toList();
  }

  /// @param settings the cluster's settings, which must contain at least one recipient
  public synchronized Epoch currentEpoch(Settings settings, PointSigner signer) throws IOException {
    var recipients = settings.all(Kind.BACKUP_RECIPIENT);
    var keys = signer.keys();
    var now = clock.instant();
    var locks = lockPeriods.get();
    var last = current;
    if (last != null
        && last.signer.equals(keys)
        && last.recipients.equals(recipients)
        && last.locks.equals(locks)
        && last.requests == settings.backupsRequested()
        && Duration.between(last.created, now).abs().compareTo(AGE_MAX) < 0) {
      return last.epoch;
    }
    var epoch =
        Epoch.begin(
            vault, signer, recipients(settings), settings.backups().backupSuccessions(), random);
    current = new Current(epoch, keys, recipients, locks, settings.backupsRequested(), now);
    return epoch;
  }
}
