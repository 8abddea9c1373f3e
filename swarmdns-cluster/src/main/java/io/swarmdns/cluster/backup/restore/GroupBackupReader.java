package io.swarmdns.cluster.backup.restore;

import io.swarmdns.authority.restore.RestoredGroup;
import io.swarmdns.authority.restore.RestoredGroup.Extent;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.AmbiguousHistoryException;
import io.swarmdns.backup.archive.ArchiveReader;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.archive.UnlinkedHistory;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The state of a placement group, restored from a backup point and the subsequent journal. The
/// state is the newest one in the vault that is not later than a given time.
///
/// @param history the history that was restored
/// @param point the backup point from which the state was restored
/// @param untilMillis the time of the newest restored entry, by the leader's clock; no earlier
///   entry is missing
/// @param readIndex the log index up to which all entries were read
/// @param newestIndex the highest log index for which the vault has data, even if that data is
///   unusable
/// @param isLimited whether later entries exist that the time limit excludes
/// @param isAmbiguous whether a wrong clock has made the state at the time limit uncertain
public record GroupBackupReader(
    GroupHistory history,
    BackupPoint point,
    ArchiveReader archive,
    RestoredGroup state,
    long untilMillis,
    long readIndex,
    long newestIndex,
    boolean isLimited,
    boolean isAmbiguous)
    implements AutoCloseable {
  /// The vault from which backups are read, and the keys to verify and decrypt the backups.
  ///
  /// @param onlyZone the only zone to restore, or empty to restore all zones
  /// @param problems receives a sentence for each object that is missing or fails verification
  public record Source(
      Vault vault,
      SignerKeys signer,
      EpochKeys keys,
      Optional<ZoneId> onlyZone,
      List<String> problems) {
    private long readJournal(GroupHistory history, BackupPoint point, Journal.Sink sink)
        throws IOException {
      return history.journal().read(point.getIndex(), point.getTimeMillis(), keys, sink, problems);
    }
  }

  /// @param limitMillis see [io.swarmdns.backup.archive.TimeLimit]
  /// @param serials receives the serials that the group's zones have had
  /// @throws IOException if none of the points can be opened
  public static GroupBackupReader open(
      Source from, GroupHistory selected, long limitMillis, RestoreSerials serials)
      throws IOException {
    var history = UnlinkedHistory.check(selected, limitMillis, from.keys);
    var failure =
        new IOException(
            "branch " + history.branch() + " has no suitable full backup in these vaults");
    if (history.pointsUntil(limitMillis).isEmpty()) {
      from.problems.add(ExceptionText.of(failure));
    }
    for (var point : history.pointsUntil(limitMillis)) {
      try {
        var archive = open(from, point);
        try {
          var group = replay(from, history, point, archive, limitMillis, serials);
          collectNewestSerials(from, history, point, serials);
          return group;
        } catch (IOException | RuntimeException e) {
          archive.close();
          throw e;
        }
      } catch (AmbiguousHistoryException e) {
        throw e;
      } catch (IOException e) {
        // The previous backup point and a longer part of the journal yield the same state.
        from.problems.add("backup " + point.getSequence() + ": " + ExceptionText.of(e));
        failure = e;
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

  /// When an old state is restored, the journal of that state may not extend to the most recently
  /// published serials.
  private static void collectNewestSerials(
      Source from, GroupHistory history, BackupPoint restored, RestoreSerials serials) {
    if (history.points().getFirst().getIndex() > restored.getIndex()) {
      collectSerials(from, history, serials);
    }
  }

  /// Collects the serials from a history's newest backup and its journal.
  static void collectSerials(Source from, GroupHistory history, RestoreSerials serials) {
    var newest = history.points().getFirst();
    try (var archive = Points.open(from.vault, newest, from.keys)) {
      serials.published(
          saved(newest, archive).serials(zone -> from.onlyZone.map(zone::equals).orElse(true)));
      var survey = new JournalScan(Long.MAX_VALUE, newest);
      from.readJournal(history, newest, survey);
      serials.published(survey.serials());
      serials.knownUntil(survey.newestMillis());
    } catch (IOException e) {
      from.problems.add(
          "the zone serials in backup "
              + newest.getSequence()
              + ", which cannot be read: "
              + ExceptionText.of(e));
    }
  }

  private static GroupBackupReader replay(
      Source from,
      GroupHistory history,
      BackupPoint point,
      ArchiveReader archive,
      long limitMillis,
      RestoreSerials serials)
      throws IOException {
    var survey = new JournalScan(limitMillis, point);
    long reached = from.readJournal(history, point, survey);
    serials.published(survey.serials());
    serials.knownUntil(survey.newestMillis());
    // Edits of zones that are not loaded are rejected and have no effect.
    var touched = from.onlyZone.map(survey::relatedZones).orElseGet(survey::touched);
    var extent = from.onlyZone.isEmpty() ? Extent.EVERYTHING : Extent.ZONES;
    var state = new RestoredGroup(saved(point, archive), touched, extent);
    try {
      var quiet = new Source(from.vault, from.signer, from.keys, from.onlyZone, new ArrayList<>());
      quiet.readJournal(
          history,
          point,
          entry -> {
            if (entry.getIndex() <= survey.lastIndex()) {
              state.apply(entry);
            }
          });
      if (state.position().index() < survey.lastIndex() && survey.lastIndex() > point.getIndex()) {
        throw new IOException(
            "the journal became unreadable during the restore: " + quiet.problems);
      }
      if (state.mismatchMillis().isPresent()) {
        UnlinkedHistory.checkMismatch(history, point, state.mismatchMillis().getAsLong());
      }
      long untilMillis =
          survey.lastIndex() > point.getIndex()
              ? state.position().timeMillis()
              : point.getTimeMillis();
      long newestIndex = newestIndex(history, reached, untilMillis);
      return new GroupBackupReader(
          history,
          point,
          archive,
          state,
          untilMillis,
          reached,
          newestIndex,
          survey.isPastLimit(),
          survey.isAmbiguous() || history.isAmbiguousAt(limitMillis));
    } catch (IOException | RuntimeException e) {
      state.close();
      throw e;
    }
  }

  /// Returns the index of the newest edit for which the vault has data. Journal segments after a
  /// gap count here, although they cannot be restored.
  private static long newestIndex(GroupHistory history, long reached, long untilMillis) {
    var newest = history.points().getFirst();
    long last = history.journal().newestIndex(reached);
    // Internal Raft entries after the last edit also consume indexes.
    return newest.hasLineage() || newest.getTimeMillis() > untilMillis
        ? Math.max(last, newest.getIndex())
        : last;
  }

  /// Returns whether some saved entries could not be read. The result is meaningless if the restore
  /// was limited to an earlier state.
  boolean isIncomplete() {
    return readIndex < newestIndex || !history.branch().unreadable().isEmpty();
  }

  /// Returns whether the vaults lack an entry that was saved according to the cluster's settings.
  /// An entry of another branch is not missing, and neither is one that a later entry has replaced.
  ///
  /// @param index the entry's index, for settings from below feature level 11
  boolean lacks(HistoryPosition saved, long index) {
    if (saved.getSpan() == 0) {
      return !point.hasLineage() && readIndex < index;
    }
    return history.branches().stream().noneMatch(branch -> branch.contains(saved))
        && (saved.getSpan() == history.branch().tip().getSpan()
            || saved.getTimeMillis() >= untilMillis);
  }

  /// Returns whether a damaged or unreadable restore point could have later entries than the
  /// restored state. That is excluded if the journal continues after the point's creation, or if
  /// the settings record the point's position, which the caller compares.
  ///
  /// @param saved the group's newest backup according to the cluster's settings
  boolean mayLackPoint(SavedGroup saved) {
    if (history.unusablePoints().isEmpty()) {
      return false;
    }
    long sequence = history.unusablePoints().getLast().sequence();
    return untilMillis / 1000 <= sequence && saved.getSequence() < sequence;
  }

  /// Returns the restored settings, or an empty result if saved entries could not be read.
  public Optional<Settings> completeSettings() {
    return isLimited || !mayLackEntries() ? Optional.of(state.settings()) : Optional.empty();
  }

  /// Like [#isIncomplete], but also considers the unusable restore points of group 0.
  boolean mayLackEntries() {
    var saved = state.settings().backups().savedGroup(number());
    return isIncomplete() || mayLackPoint(saved.orElse(SavedGroup.getDefaultInstance()));
  }

  public int number() {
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
