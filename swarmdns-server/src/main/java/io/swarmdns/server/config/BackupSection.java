package io.swarmdns.server.config;

import io.swarmdns.backup.files.Included;
import io.swarmdns.backup.vault.VaultPlace;
import java.time.Duration;
import java.util.List;

/// Backups of what the swarm agrees on.
///
/// @param every how old the newest becomes before there is another one
/// @param journalDelay how long after an edit it is saved
/// @param copies how many nodes keep each
/// @param vaults where each goes beside nodes
/// @param include what each node saves of its own files
/// @param keepAll for how long everything is kept
/// @param keepDaily for how long the last of each day is kept
/// @param keepWeekly for how long the last of each week is kept
/// @param keepMonthly for how long the last of each 30 days is kept
/// @param quotaBytes room on this node's disk; 0: no limit
/// @param scrubEvery how often all that is kept is read again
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
          Encrypted backups of all zones, once swarmctl backup recipients add has said who can open
          them. The same on all nodes of a swarm.\
          """);

  private static final Duration KEEP_MAX = Duration.ofDays(36_500);

  private static final ConfigKey<Duration> EVERY =
      SECTION.key(
          "every",
          ValueTypes.duration(Duration.ofSeconds(10), Duration.ofDays(30)),
          "1d",
          """
          How old the newest backup becomes before there is another one, if anything has changed.
          Edits are saved behind it all the time; when these have grown to a fifth of it, another one
          is made, too.\
          """);
  private static final ConfigKey<Duration> JOURNAL_DELAY =
      SECTION.key(
          "journal-delay",
          ValueTypes.duration(Duration.ofMillis(10), Duration.ofMinutes(10)),
          "250ms",
          """
          How long after an edit it is saved on the nodes that have the newest backup, together with
          all that was edited meanwhile.\
          """);
  private static final ConfigKey<Integer> COPIES =
      SECTION.key(
          "copies",
          ValueTypes.wholeNumber(1, 9),
          "3",
          "How many nodes keep each backup, in as many regions as there are.");
  private static final ConfigKey<List<VaultPlace>> VAULTS =
      SECTION.list(
          "vaults",
          ValueTypes.listOf(ValueTypes.vaultPlace(), 0, 8),
          List.of(),
          """
          Where each backup goes beside nodes: directories that all nodes have mounted, and buckets
          of stores that speak S3. docs/backup.md has the options.\
          """);
  private static final ConfigKey<List<Included>> INCLUDE =
      SECTION.list(
          "include",
          ValueTypes.listOf(ValueTypes.included(), 0, 100),
          List.of(),
          """
          What this node saves of its own files each day, beside this one: files, directories, and
          what commands write, such as "pg_dump dns > dns.sql".\
          """);
  private static final ConfigKey<Duration> KEEP_ALL =
      SECTION.key(
          "keep-all",
          ValueTypes.duration(Duration.ofHours(1), KEEP_MAX),
          "1d",
          """
          For how long all backups are kept. Each node keeps to these times by its own clock, and the
          newest backup stays in any case.\
          """);
  private static final ConfigKey<Duration> KEEP_DAILY =
      SECTION.key("keep-daily", keep(), "30d", "For how long the last backup of each day is kept.");
  private static final ConfigKey<Duration> KEEP_WEEKLY =
      SECTION.key(
          "keep-weekly", keep(), "90d", "For how long the last backup of each week is kept.");
  private static final ConfigKey<Duration> KEEP_MONTHLY =
      SECTION.key(
          "keep-monthly", keep(), "365d", "For how long the last backup of each 30 days is kept.");
  private static final ConfigKey<Long> QUOTA =
      SECTION.key(
          "quota",
          ValueTypes.diskSpace(),
          "0",
          """
          What all backups on this node may take, its own and those of others. Further ones are
          refused then: older ones never make room for them before their time.\
          """);
  private static final ConfigKey<Duration> SCRUB_EVERY =
      SECTION.key(
          "scrub-every",
          ValueTypes.duration(Duration.ofMinutes(1), Duration.ofDays(365)),
          "7d",
          """
          How often a node reads again all that it keeps. What is damaged it gets again from
          others.\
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
