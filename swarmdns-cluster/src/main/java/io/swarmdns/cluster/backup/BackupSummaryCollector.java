package io.swarmdns.cluster.backup;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.backup.vault.VaultJobs;
import io.swarmdns.cluster.status.BackupSummary;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.Spread;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Summarizes the state of the backups for metrics.
public final class BackupSummaryCollector {
  /// The label for groups that should have a backup but have none.
  private static final String NONE = "none";

  private BackupSummaryCollector() {}

  public static BackupSummary of(Settings settings, VaultJobs vaults, Instant now) {
    var spreads = new TreeMap<String, Integer>(Map.of(NONE, 0));
    for (Spread spread : Spread.values()) {
      if (spread != Spread.UNRECOGNIZED && spread != Spread.SPREAD_UNSPECIFIED) {
        spreads.put(label(spread), 0);
      }
    }
    var saved = settings.backups().savedGroups().values();
    saved.forEach(group -> spreads.merge(label(group.getSpread()), 1, Integer::sum));
    if (!settings.all(Kind.BACKUP_RECIPIENT).isEmpty()) {
      long never =
          Stream.concat(Stream.of(0), settings.groups().keySet().stream())
              .filter(group -> settings.backups().savedGroup(group).isEmpty())
              .filter(group -> group == 0 || settings.backups().unsavedGroup(group).isPresent())
              .count();
      spreads.put(NONE, (int) never);
    }
    var durable =
        saved.stream().mapToLong(SavedGroup::getDurableMillis).filter(millis -> millis > 0).min();
    return new BackupSummary(
        spreads,
        durable.isEmpty() ? durable : age(Instant.ofEpochMilli(durable.getAsLong()), now),
        vaults.missingLocalObjects(),
        vaults.lastLocalRead().map(time -> age(time, now)).orElse(OptionalLong.empty()),
        settings
            .get(Kind.BACKUP_DRILL, Settings.SINGLETON)
            .map(last -> last.getBackupDrill().getGoodMillis())
            .filter(millis -> millis > 0)
            .map(millis -> age(Instant.ofEpochMilli(millis), now))
            .orElse(OptionalLong.empty()),
        settings.all(Kind.BACKUP_RECIPIENT).size(),
        settings.backups().unsaved().size());
  }

  private static String label(Spread spread) {
    return spread.name().toLowerCase(Locale.ROOT);
  }

  private static OptionalLong age(Instant since, Instant now) {
    return OptionalLong.of(Math.max(0, Duration.between(since, now).toSeconds()));
  }
}
