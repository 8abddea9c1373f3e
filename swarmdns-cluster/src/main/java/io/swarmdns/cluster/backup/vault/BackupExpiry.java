package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.settings.RetentionTime;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.vault.BackupAges;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.RetentionPolicy;
import io.swarmdns.system.TrustedTime;
import java.util.Optional;

/// Decides by which time backups expire.
final class BackupExpiry {
  private BackupExpiry() {}

  /// Returns an empty result while the settings are not loaded, or lack the retention time.
  static Optional<RetentionPolicy> policy(Keeping keeping, TrustedTime now, Settings cluster) {
    if (cluster.nodes().isEmpty()) {
      return Optional.empty();
    }
    return RetentionTime.of(cluster)
        .map(time -> new BackupAges(time.at(now), now, time::createdMillis))
        .map(ages -> new RetentionPolicy(keeping, ages));
  }
}
