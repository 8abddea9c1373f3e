package io.swarmdns.cluster.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.swarmdns.authority.state.JournalledEdits;
import io.swarmdns.gossip.log.CommittedEntries;
import io.swarmdns.proto.JournalEntry;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.SettingKey.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// A part of a group's log as it is saved.
///
/// @param after the index before the first
/// @param last up to which this is everything
/// @param entries [shortened][JournalledEdits]
/// @param plainBytes of the entries as they are in the log
/// @param firstMillis when the first edit of it was made, by the leader's clock; 0 when there is
///   none
/// @param lastMillis when the last one was
record CommittedEdits(
    long after,
    long last,
    List<JournalEntry> entries,
    long plainBytes,
    long firstMillis,
    long lastMillis) {
  /// Settings that only tell of backups: to save them would bring the next ones about.
  private static final Set<Kind> BACKUP_METADATA =
      EnumSet.of(Kind.SAVED_GROUP, Kind.SAVED_JOURNAL, Kind.BACKUP_DRILL, Kind.SAVED_FILES);

  static CommittedEdits of(CommittedEntries committed) {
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
        continue; // it changed nothing, on no node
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

  /// Whether anybody would miss something of it.
  boolean needSaving() {
    return firstMillis > 0;
  }

  private static boolean isBackupMetadata(LogEntry entry) {
    var settings = entry.getSettings();
    return switch (entry.getBodyCase()) {
      case SETTINGS ->
          settings.getRemoveCount() == 0
              && settings.getSetList().stream()
                  .allMatch(setting -> BACKUP_METADATA.contains(setting.getKey().getKind()));
      case CHANGESETS, UPLOAD -> false;
      case BODY_NOT_SET -> true;
    };
  }
}
