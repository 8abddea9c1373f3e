package io.swarmdns.raft.ratis;

import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Removes the unreadable part of a corrupt log, so that a node that has the only copy of the log
/// can continue. Normally the entries before the corruption are kept. If the newest snapshot
/// already includes all those entries, the snapshot and the segments after it are kept instead.
final class LogTruncation {
  /// The last index of the newest intact snapshot, or -1 if there is none.
  private final long snapshotIndex;

  /// The contiguous segments to keep.
  private final List<SegmentFile> kept = new ArrayList<>();

  private final List<SegmentFile> dropped = new ArrayList<>();

  /// The last kept segment if it must be truncated, otherwise null.
  private @Nullable SegmentFile cut;

  private long cutBytes;
  private long lastIndex = -1;
  private boolean ended;

  private LogTruncation(long snapshotIndex) {
    this.snapshotIndex = snapshotIndex;
  }

  /// Truncates the log. The log must not be open, and the caller must first have copied the log's
  /// files.
  ///
  /// @throws LogLostException if neither a snapshot nor the first entry is readable; the log is
  ///   then unchanged
  static void cut(LogDirectory directory, SnapshotStore snapshots) throws IOException {
    var cut =
        new LogTruncation(
            snapshots.scan().stream().findFirst().map(SnapshotFile::index).orElse(-1L));
    for (var file : SegmentFile.all(directory.current())) {
      cut.inspect(file);
    }
    if (cut.lastIndex < 0 && cut.snapshotIndex < 0) {
      throw new LogLostException(directory.log(), "it has no readable snapshot or entries");
    }
    cut.apply();
  }

  private void inspect(SegmentFile file) throws IOException {
    if (ended || !continues(file)) {
      dropped.add(file);
      return;
    }
    var content = file.read();
    if (isIntact(file, content)) {
      kept.add(file);
      lastIndex = content.lastIndex();
    } else if (content.lastIndex() <= snapshotIndex) {
      dropKept();
      dropped.add(file);
    } else {
      ended = true;
      if (content.lastIndex() < file.first()) {
        dropped.add(file);
        return;
      }
      kept.add(file);
      lastIndex = content.lastIndex();
      cut = file;
      cutBytes = content.end();
    }
  }

  /// Returns whether the segment follows the kept segments, or the snapshot, without a gap.
  private boolean continues(SegmentFile file) {
    if (!kept.isEmpty() && file.first() != lastIndex + 1 && lastIndex <= snapshotIndex) {
      dropKept();
    }
    return kept.isEmpty() ? file.first() <= snapshotIndex + 1 : file.first() == lastIndex + 1;
  }

  /// Returns whether a segment can be kept unchanged. An open segment with a partly written last
  /// entry counts as intact, because that entry is removed whenever the log is opened.
  private static boolean isIntact(SegmentFile file, SegmentFile.Content content) {
    return switch (content.damage()) {
      case NONE -> file.last().orElse(content.lastIndex()) == content.lastIndex();
      case TORN_LAST_ENTRY -> file.last().isEmpty();
      case OTHER -> false;
    };
  }

  private void dropKept() {
    dropped.addAll(kept);
    kept.clear();
    lastIndex = -1;
  }

  private void apply() throws IOException {
    for (var file : dropped) {
      DurableFiles.delete(file.path());
    }
    if (cut != null) {
      cut.truncate(cutBytes);
      cut.reopen();
    }
  }
}
