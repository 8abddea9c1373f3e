package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.CommittedEntries;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Reads committed entries from a running Ratis log.
final class CommittedLogReader {
  private CommittedLogReader() {}

  /// See [io.swarmdns.raft.log.ReplicatedLog#committedAfter].
  static Optional<CommittedEntries> committedAfter(
      RaftServer.Division division, long index, long bytesMax) throws IOException {
    try {
      var log = division.getRaftLog();
      return after(index, log.getLastCommittedIndex(), log::get, bytesMax);
    } catch (IllegalStateException e) {
      throw new IOException("the replicated log is being opened or closed", e);
    }
  }

  /// Provides log entries by index.
  @FunctionalInterface
  interface Source {
    /// Returns the entry at an index, or null if the entry has been deleted.
    @Nullable LogEntryProto get(long index) throws IOException;
  }

  /// Reads the committed entries after an index from the given source.
  ///
  /// @param committed the commit index
  static Optional<CommittedEntries> after(long index, long committed, Source log, long bytesMax)
      throws IOException {
    var entries = new ArrayList<CommittedEntries.Entry>();
    long bytes = 0;
    long last = index;
    while (last < committed) {
      var entry = log.get(last + 1);
      if (entry == null) {
        return Optional.empty();
      }
      if (entry.hasStateMachineLogEntry()) {
        var data = entry.getStateMachineLogEntry().getLogData();
        bytes += data.size();
        if (bytes > bytesMax && !entries.isEmpty()) {
          break;
        }
        entries.add(
            new CommittedEntries.Entry(entry.getTerm(), entry.getIndex(), data.toByteArray()));
      }
      last++;
    }
    return Optional.of(new CommittedEntries(index, last, entries));
  }
}
