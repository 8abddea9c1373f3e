package io.swarmdns.cluster.replica;

import io.swarmdns.proto.BranchPoint;
import io.swarmdns.proto.EntryId;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.raft.log.ReplicatedLog;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Reads the committed entries of a log for a [LostChangesReport].
record CommittedChanges(ReplicatedLog log) {
  private static final long PAGE_BYTES = 1 << 20;

  /// Receives entries in the order of the log.
  interface EntrySink {
    void accept(long index, LogEntry entry) throws IOException;

    /// Called if some of the wanted entries are no longer in the log.
    void purged() throws IOException;
  }

  /// Returns whether a log that ends at the branch point lacks this committed entry.
  static boolean isBeyond(BranchPoint point, long term, long index) {
    return index >= point.getNextIndex() || term > point.getTerm();
  }

  /// Reads the entries that are beyond a branch point.
  void readAfter(BranchPoint point, EntrySink sink) throws IOException {
    read(
        ids ->
            ids.stream()
                .filter(id -> isBeyond(point, id.getTerm(), id.getIndex()))
                .map(EntryId::getIndex)
                .collect(Collectors.toSet()),
        sink);
    if (lastPurged() >= point.getNextIndex()) {
      sink.purged();
    }
  }

  /// Reads the selected entries, except those that have been purged.
  ///
  /// @param selection returns the indexes of the wanted entries among those given
  void read(Function<List<EntryId>, Set<Long>> selection, EntrySink sink) throws IOException {
    long after = lastPurged();
    while (true) {
      var page =
          log.committedAfter(after, PAGE_BYTES)
              .orElseThrow(() -> new IOException("the log was purged while it was being read"));
      if (page.entries().isEmpty()) {
        return;
      }
      var entries =
          page.entries().stream().limit(DiskRollbackDetector.ENTRIES_PER_CALL_MAX).toList();
      var parsed = new LinkedHashMap<EntryId, LogEntry>();
      for (var entry : entries) {
        var content = LogEntry.parseFrom(entry.bytes());
        parsed.put(
            DiskRollbackDetector.id(entry.index(), entry.term(), content.getTimeMillis()), content);
      }
      var selected = selection.apply(List.copyOf(parsed.keySet()));
      for (var entry : parsed.entrySet()) {
        if (selected.contains(entry.getKey().getIndex())) {
          sink.accept(entry.getKey().getIndex(), entry.getValue());
        }
      }
      after = entries.getLast().index();
    }
  }

  /// The index before the first entry that has not been purged.
  private long lastPurged() {
    long purged = -1;
    long present = log.status().committedIndex() + 1;
    while (present - purged > 1) {
      long middle = (purged + present) >>> 1;
      if (log.termAt(middle).isPresent()) {
        present = middle;
      } else {
        purged = middle;
      }
    }
    return purged;
  }
}
