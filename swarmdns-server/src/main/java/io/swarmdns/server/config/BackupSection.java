package io.swarmdns.server.config;

import io.swarmdns.backup.files.Included;
import io.swarmdns.backup.vault.VaultPlace;
import java.time.Duration;
import java.util.List;

/// The `backup` section: backups of the cluster's replicated state and of each node's own files.
///
/// @param every the interval between backups, measured from the newest backup
/// @param journalDelay the delay before an edit is saved to the journal
/// @param copies the number of nodes that store each backup
/// @param vaults the directories and buckets that receive each backup, in addition to the nodes
/// @param include the local files and command outputs that this node backs up
/// @param keepAll how long all backups are kept
/// @param keepDaily how long the last backup of each day is kept
/// @param keepWeekly how long the last backup of each week is kept
/// @param keepMonthly how long the last backup of each 30-day period is kept
/// @param quotaBytes the maximum disk space for backups on this node; 0 means no limit
/// @param scrubEvery the interval at which all stored backups are read and verified
public record BackupSection(
    Duration every,
    Duration journalDelay,
    int copies,
    List<VaultPlace> vaults,
    List<Included> include,
    Duration keepAll,
    Duration keepDaily,
    Duration keepWeekly,
    Duration keepMonthly,
    long quotaBytes,
    Duration scrubEvery) {
  static final ConfigSection SECTION =
      new ConfigSection(
          "backup",
          """
          Encrypted backups of all zones. Backups start once you add a recipient (a key that can
          decrypt them) with swarmctl backup recipients add. Use the same values on all nodes.\
          """);

  private static final Duration KEEP_MAX = Duration.ofDays(36_500);

  private static final ConfigKey<Duration> EVERY =
      SECTION.key(
          "every",
          ValueTypes.duration(Duration.ofSeconds(10), Duration.ofDays(30)),
          "1d",
          """
          Interval between backups; no backup is made if nothing has changed. Between backups,
          changes are saved continuously to a journal. A new backup is also made when the journal
          reaches one fifth of the backup's size.\
          """);
  private static final ConfigKey<Duration> JOURNAL_DELAY =
      SECTION.key(
          "journal-delay",
          ValueTypes.duration(Duration.ofMillis(10), Duration.ofMinutes(10)),
          "250ms",
          """
          Delay before a change is saved to the journal on the nodes that store the newest backup.
          All changes made during the delay are saved together.\
          """);
  private static final ConfigKey<Integer> COPIES =
      SECTION.key(
          "copies",
          ValueTypes.wholeNumber(1, 9),
          "3",
          "Number of nodes that store each backup. The copies are"
              + " spread over as many regions as possible.");
  private static final ConfigKey<List<VaultPlace>> VAULTS =
      SECTION.list(
          "vaults",
          ValueTypes.listOf(ValueTypes.vaultPlace(), 0, 8),
          List.of(),
          """
          Additional locations for every backup, besides the nodes: directories that are mounted
          on all nodes, or S3-compatible buckets. See docs/backup.md for the options.\
          """);
  private static final ConfigKey<List<Included>> INCLUDE =
      SECTION.list(
          "include",
          ValueTypes.listOf(ValueTypes.included(), 0, 100),
          List.of(),
          """
          Local data that this node backs up, at the interval backup.every, in addition to its
          configuration file: files, directories, or the output of commands such as
          "pg_dump dns > dns.sql".\
          """);
  private static final ConfigKey<Duration> KEEP_ALL =
      SECTION.key(
          "keep-all",
          ValueTypes.duration(Duration.ofHours(1), KEEP_MAX),
          "1d",
          """
          How long every backup is kept. Each node applies the keep-* periods by its own clock.
          The newest backup is never deleted.\
          """);
  private static final ConfigKey<Duration> KEEP_DAILY =
      SECTION.key("keep-daily", keep(), "30d", "How long the last backup of each day is kept.");
  private static final ConfigKey<Duration> KEEP_WEEKLY =
      SECTION.key("keep-weekly", keep(), "90d", "How long the last backup of each week is kept.");
  private static final ConfigKey<Duration> KEEP_MONTHLY =
      SECTION.key(
          "keep-monthly",
          keep(),
          "365d",
          "How long the last backup of each 30-day period is kept.");
  private static final ConfigKey<Long> QUOTA =
      SECTION.key(
          "quota",
          ValueTypes.diskSpace(),
          "0",
          """
          Maximum disk space for backups on this node, including copies of other nodes' backups.
          At the limit, new backups are rejected; older backups are not deleted early to make
          room.\
          """);
  private static final ConfigKey<Duration> SCRUB_EVERY =
      SECTION.key(
          "scrub-every",
          ValueTypes.duration(Duration.ofMinutes(1), Duration.ofDays(365)),
          "7d",
          """
          Interval at which each node's backups and each external vault are read in full. Damaged
          objects are replaced with copies from other vaults.\
          """);

  private static ValueType.Single<Duration> keep() {
    return ValueTypes.duration(Duration.ZERO, KEEP_MAX);
  }

  static BackupSection of(ConfigValues values) {
    return new BackupSection(
        values.get(EVERY),
        values.get(JOURNAL_DELAY),
        values.get(COPIES),
        values.get(VAULTS).stream().map(place -> place.in(values.base())).toList(),
        values.get(INCLUDE).stream().map(included -> included.in(values.base())).toList(),
        values.get(KEEP_ALL),
        values.get(KEEP_DAILY),
        values.get(KEEP_WEEKLY),
        values.get(KEEP_MONTHLY),
        values.get(QUOTA),
        values.get(SCRUB_EVERY));
  }
}
