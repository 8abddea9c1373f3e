package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.StoredContents;
import io.swarmdns.backup.vault.BackupAges;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.Retention;
import io.swarmdns.system.TrustedTime;
import java.io.IOException;
import java.util.Optional;

/// Decides which backups, journal segments and quarantined objects have outlasted their retention.
/// [Retention] accepts any time, so a node calls it only through this class.
final class BackupExpiry {
  private final BackupAges ages;

  private BackupExpiry(BackupAges ages) {
    this.ages = ages;
  }

  /// Returns an empty result while the settings are not loaded, or lack the retention time that
  /// their feature level requires.
  static Optional<BackupExpiry> at(TrustedTime now, Settings cluster) {
    if (cluster.nodes().isEmpty()) {
      return Optional.empty();
    }
    long calendarSeconds = now.millis() / 1000;
    if (cluster.featureLevel() < FeatureLevel.RETENTION_TIME) {
      return Optional.of(new BackupExpiry(BackupAges.byCalendar(calendarSeconds)));
    }
    return RetentionTime.of(cluster)
        .map(time -> new BackupAges(time.at(now) / 1000, calendarSeconds, time::createdMillis))
        .map(BackupExpiry::new);
  }

  BackupAges ages() {
    return ages;
  }

  /// Returns the current time on the scale of [BackupAges].
  long nowSeconds() {
    return ages.nowSeconds();
  }

  /// Determines the expired objects of a vault, without deleting them.
  Retention plan(OwnVault vault, Keeping keeping) throws IOException {
    return Retention.look(vault, keeping, new StoredContents(), ages);
  }
}
