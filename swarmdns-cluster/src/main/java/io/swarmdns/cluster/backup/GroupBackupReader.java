package io.swarmdns.cluster.backup;

import io.swarmdns.authority.state.RestoredGroup;
import io.swarmdns.authority.state.RestoredGroup.Extent;
import io.swarmdns.backup.archive.ArchiveReader;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.JournalScan.Limit;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The state of a placement group, restored from a backup point and the subsequent journal. The
/// state is the newest one in the vault that is within a given [Limit] on the log index and time.
///
/// @param point the backup point from which the state was restored
/// @param untilMillis the time of the newest restored entry, by the leader's clock; no earlier
///   entry is missing
/// @param readIndex the log index up to which all entries were read
/// @param newestIndex the highest log index for which the vault has data, even if that data is
///   unusable
/// @param isLimited whether later entries exist that the limit excludes
record GroupBackupReader(
    BackupPoint point,
    ArchiveReader archive,
    RestoredGroup state,
    long untilMillis,
    long readIndex,
    long newestIndex,
    boolean isLimited)
    implements AutoCloseable {
  /// The vault from which backups are read, and the keys to verify and decrypt the backups.
  ///
  /// @param onlyZone the only zone to restore, or empty to restore all zones
  /// @param problems receives a sentence for each object that is missing or fails verification
  record Source(
      Vault vault,
      SignerKeys signer,
      EpochKeys keys,
      Optional<ZoneId> onlyZone,
      List<String> problems) {
    private long readJournal(int group, long after, Journal.Sink sink) throws IOException {
      return Journal.read(vault, group, after, signer, keys, sink, problems);
    }
  }

  /// @param points all verified backup points of the group, newest first; at least one must be
  ///   within the limit
  /// @param serials receives the serials that the group's zones have had
  /// @throws IOException if none of the points can be opened
  static GroupBackupReader open(
      Source from, List<BackupPoint> points, Limit limit, RestoreSerials serials)
      throws IOException {
    IOException failure =
        new IOException("no backup is old enough for the requested point in time");
    for (var point : points) {
      if (limit.allows(point.getIndex(), point.getTimeMillis())) {
        try {
          var archive = open(from, point);
          try {
            var group = replay(from, points.getFirst(), point, archive, limit, serials);
            collectNewestSerials(from, points.getFirst(), point, serials);
            return group;
          } catch (IOException | RuntimeException e) {
            archive.close();
            throw e;
          }
        } catch (IOException e) {
          // The previous backup point and a longer part of the journal yield the same state.
          from.problems.add("backup " + point.getSequence() + ": " + ExceptionText.of(e));
          failure = e;
        }
      }
    }
    throw failure;
  }

  private static ArchiveReader open(Source from, BackupPoint point) throws IOException {
    for (var pack : point.getPacksList()) { // fail before the restore starts
      if (!from.vault.hasWhole(ObjectName.of(pack))) {
        throw new IOException("backup object " + ObjectName.of(pack) + " is missing or damaged");
      }
    }
    return Points.open(from.vault, point, from.keys);
  }

  private static RestoredGroup.SavedStreams saved(BackupPoint point, ArchiveReader archive) {
    return new RestoredGroup.SavedStreams(
        point.getIndex(), point.getTerm(), archive.streams(), archive::openAll);
  }

  /// Collects the serials from the newest backup and its journal. When an old state is restored,
  /// the journal of that state may not extend to the most recently published serials.
  private static void collectNewestSerials(
      Source from, BackupPoint newest, BackupPoint restored, RestoreSerials serials) {
    if (newest.getIndex() > restored.getIndex()) {
      try (var archive = Points.open(from.vault, newest, from.keys)) {
        serials.published(
            saved(newest, archive).serials(zone -> from.onlyZone.map(zone::equals).orElse(true)));
        var survey = new JournalScan(Limit.NONE, newest.getIndex());
        from.readJournal(newest.getGroup(), newest.getIndex(), survey);
        serials.published(survey.serials());
        serials.knownUntil(Math.max(newest.getTimeMillis(), survey.newestMillis()));
      } catch (IOException e) {
        from.problems.add(
            "the zone serials in backup "
                + newest.getSequence()
                + ", which cannot be read: "
                + ExceptionText.of(e));
      }
    }
  }

  private static GroupBackupReader replay(
      Source from,
      BackupPoint newest,
      BackupPoint point,
      ArchiveReader archive,
      Limit limit,
      RestoreSerials serials)
      throws IOException {
    int group = point.getGroup();
    var survey = new JournalScan(limit, point.getIndex());
    long reached = from.readJournal(group, point.getIndex(), survey);
    serials.published(survey.serials());
    serials.knownUntil(Math.max(point.getTimeMillis(), survey.newestMillis()));
    // Edits of zones that are not loaded are rejected and have no effect.
    var touched = from.onlyZone.map(survey::relatedZones).orElseGet(survey::touched);
    var extent = from.onlyZone.isEmpty() ? Extent.EVERYTHING : Extent.ZONES;
    var state = new RestoredGroup(saved(point, archive), touched, extent);
    try {
      var quiet = new Source(from.vault, from.signer, from.keys, from.onlyZone, new ArrayList<>());
      quiet.readJournal(
          group,
          point.getIndex(),
          entry -> {
            if (entry.getIndex() <= survey.lastIndex()) {
              state.apply(entry);
            }
          });
      long untilMillis = Math.max(point.getTimeMillis(), state.position().timeMillis());
      long newestIndex = newestIndex(from, newest, reached, untilMillis);
      return new GroupBackupReader(
          point, archive, state, untilMillis, reached, newestIndex, survey.isPastLimit());
    } catch (IOException | RuntimeException e) {
      state.close();
      throw e;
    }
  }

  /// Returns the index of the newest edit for which the vault has data. Journal segments after a
  /// gap count here, although they cannot be restored.
  private static long newestIndex(Source from, BackupPoint newest, long reached, long untilMillis)
      throws IOException {
    long last = Journal.newest(from.vault, newest.getGroup(), reached, from.signer);
    // Internal Raft entries after the last edit also consume indexes.
    return newest.getTimeMillis() > untilMillis ? Math.max(last, newest.getIndex()) : last;
  }

  /// Returns whether some saved entries could not be read. The result is meaningless if the restore
  /// was limited to an earlier state.
  ///
  /// @param savedIndex the index up to which the group was saved, according to the cluster's
  ///   settings
  boolean isIncomplete(long savedIndex) {
    return readIndex < Math.max(savedIndex, newestIndex);
  }

  int number() {
    return point.getGroup();
  }

  /// Returns the uncompressed size of the backup in bytes.
  long bytes() {
    return archive.size();
  }

  @Override
  public void close() {
    state.close();
    archive.close();
  }
}
