package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// Drops the entries of a closed log from an index on, because the first of them cannot be applied.
public final class LogCut {
  private final LogDirectory directory;
  private final long index;

  /// Receives the entries in the order of the log.
  @FunctionalInterface
  public interface EntryReader {
    void accept(long index, byte[] entry) throws IOException;
  }

  /// @throws IOException if a snapshot already includes the entry
  public LogCut(Path root, UUID group, long index) throws IOException {
    directory = new LogDirectory(root, group);
    this.index = index;
    for (var snapshot : new SnapshotStore(directory).scan()) {
      if (snapshot.index() >= index) {
        throw new IOException(
            "the snapshot %s includes entry %d, so the log cannot be cut there; nothing was changed"
                .formatted(snapshot.path(), index));
      }
    }
  }

  /// Applies the entries that remain to an empty state machine.
  public void replayKept(LogStateMachine machine) throws IOException {
    var snapshots = new SnapshotStore(directory);
    var found = new LogValidator(directory, snapshots).validateForRecovery();
    LogReplay.into(machine, directory, snapshots, found.committedUpTo(index - 1));
  }

  /// Reads the entries that will be dropped, except the log's internal ones.
  public void readDropped(EntryReader reader) throws IOException {
    for (var segment : SegmentFile.all(directory.current())) {
      var entries = new ArrayList<LogEntryProto>();
      var _ = segment.read(entries::add);
      for (var entry : entries) {
        if (entry.getIndex() >= index && entry.hasStateMachineLogEntry()) {
          reader.accept(
              entry.getIndex(), entry.getStateMachineLogEntry().getLogData().toByteArray());
        }
      }
    }
  }

  /// Truncates the log, and returns the location of a copy of the original. The newest segments go
  /// first, so that an interruption leaves no gap.
  public Path truncate() throws IOException {
    var copy = directory.copyAside();
    for (var segment : SegmentFile.all(directory.current()).reversed()) {
      if (segment.first() >= index) {
        DurableFiles.delete(segment.path());
      } else {
        segment.truncateBefore(index);
        break;
      }
    }
    return copy;
  }
}
