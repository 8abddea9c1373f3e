package io.swarmdns.cluster.backup.journal;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.authority.restore.JournalledEdits;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.proto.HistoryPosition;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.raft.log.CommittedEntries;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// A range of a group's committed log entries, in the form in which the journal stores them.
///
/// @param after the index before the first entry
/// @param last the last index that the range covers
/// @param entries the entries, shortened by [JournalledEdits]
/// @param plainBytes the size of the entries in the replicated log
/// @param firstMillis the time of the first edit by the leader's clock, or 0 if the range contains
///   no edit
/// @param lastMillis the time of the last edit
public record CommittedEdits(
    long after,
    long last,
    List<JournalEntry> entries,
    long plainBytes,
    long firstMillis,
    long lastMillis) {
  /// Settings that only describe backups. A change to these settings must not trigger a journal
  /// segment, because each segment would cause another such change. The retention time advances
  /// even in an idle cluster.
  private static final Set<Kind> BACKUP_METADATA =
      EnumSet.of(
          Kind.SAVED_GROUP,
          Kind.SAVED_JOURNAL,
          Kind.BACKUP_DRILL,
          Kind.SAVED_FILES,
          Kind.VAULT_STATE,
          Kind.CLUSTER_TIME);

  public static CommittedEdits of(CommittedEntries committed) {
    var entries = new ArrayList<JournalEntry>();
    long plainBytes = 0;
    long firstMillis = 0;
    long lastMillis = 0;
    for (var entry : committed.entries()) {
      plainBytes += entry.bytes().length;
      LogEntry read;
      try {
        read = LogEntry.parseFrom(entry.bytes());
      } catch (InvalidProtocolBufferException e) {
        continue; // every node ignored this entry
      }
      if (!isBackupMetadata(read)) {
        firstMillis = firstMillis == 0 ? read.getTimeMillis() : firstMillis;
        lastMillis = read.getTimeMillis();
      }
      entries.add(
          JournalEntry.newBuilder()
              .setTerm(entry.term())
              .setIndex(entry.index())
              .setTimeMillis(read.getTimeMillis())
              .setEntry(JournalledEdits.shorten(read).toByteString())
              .build());
    }
    return new CommittedEdits(
        committed.after(), committed.last(), entries, plainBytes, firstMillis, lastMillis);
  }

  /// Returns the header of the segment that stores these entries. A linked segment starts and ends
  /// at entries of the state machine, because the log's internal entries have no position.
  ///
  /// @param previous the last entry before this range, or the default instance if it is unlinked
  /// @param lineage the group's lineage, which must include these entries
  /// @param backup the last entry of the newest backup
  io.swarmdns.proto.JournalSegment.Builder header(
      HistoryPosition previous, Lineage lineage, HistoryPosition backup) {
    var header =
        io.swarmdns.proto.JournalSegment.newBuilder()
            .setAfter(previous.getSpan() == 0 ? after : previous.getIndex())
            .setLast(last);
    if (!entries.isEmpty() && entries.getLast().getIndex() >= Lineages.startIndex(lineage)) {
      header
          .setLast(entries.getLast().getIndex())
          .setAfterMillis(previous.getTimeMillis())
          .setLineage(Lineages.excerpt(lineage, backup.getIndex(), entries.getLast()));
    }
    return header;
  }

  /// Returns whether the range contains any edit other than backup metadata.
  public boolean needSaving() {
    return firstMillis > 0;
  }

  private static boolean isBackupMetadata(LogEntry entry) {
    var settings = entry.getSettings();
    return switch (entry.getBodyCase()) {
      case SETTINGS ->
          !settings.getStartsSpan()
              && settings.getRemoveCount() + settings.getExpiredZonesCount() == 0
              && settings.getSetList().stream()
                  .allMatch(setting -> BACKUP_METADATA.contains(setting.getKey().getKind()));
      case CHANGESETS, UPLOAD -> false;
      case BODY_NOT_SET -> !entry.getRecovery();
    };
  }
}
