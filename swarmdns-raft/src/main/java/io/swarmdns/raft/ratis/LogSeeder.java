package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/// Creates a new log that begins with a *seed snapshot* of a given state, as if earlier entries had
/// been compacted.
public final class LogSeeder {
  /// The default index of the seed snapshot.
  public static final long INDEX = 1;

  /// The term of the seed snapshot.
  public static final long TERM = 1;

  private LogSeeder() {}

  /// Returns whether the log has only its seed snapshot and no entries.
  public static boolean isUntouched(Path root, UUID group) throws IOException {
    var directory = new LogDirectory(root, group);
    return Files.exists(seedSnapshot(directory)) && SegmentFile.all(directory.current()).isEmpty();
  }

  private static Path seedSnapshot(LogDirectory directory) {
    return directory.snapshots().resolve(SnapshotStore.name(TERM, INDEX));
  }

  /// Restores the state machine directly from the seed snapshot, because opening the log first
  /// would be slow. When the log is opened later, it continues from this state.
  ///
  /// @param machine must detect corruption itself, because the file's checksum is not verified
  /// @throws IOException if the snapshot is corrupt. This error is fatal, because the log would
  ///   otherwise start with an empty state
  public static void restore(Path root, UUID group, LogStateMachine machine) throws IOException {
    var file = seedSnapshot(new LogDirectory(root, group));
    try (var in = SnapshotFile.openUnverified(file)) {
      machine.restore(in, INDEX, TERM);
    } catch (IOException | RuntimeException e) {
      throw new IOException(
          "cannot read "
              + file
              + ", which contains this node's initial state: "
              + ExceptionText.of(e)
              + ". Move the node's data directory elsewhere, and restore the backup again",
          e);
    }
  }

  /// Writes a new log with this node as its only member. The log is not started; open it with
  /// [RatisLog#restart].
  ///
  /// @param self this node, as a voter
  /// @throws IOException if the directory already exists or the log cannot be written
  public static void seed(Path root, UUID group, LogMember self, LogSnapshot state)
      throws IOException {
    seed(root, group, self, state, INDEX);
  }

  /// Writes a new single-member log with its seed snapshot at the given index.
  public static void seed(Path root, UUID group, LogMember self, LogSnapshot state, long index)
      throws IOException {
    if (Files.exists(root)) {
      throw new IOException(
          root
              + " already exists and contains a replicated log or the"
              + " remains of an interrupted restore: move it elsewhere");
    }
    var directory = new LogDirectory(root, group);
    var _ = new SnapshotStore(directory).write(TERM, index, state);
    DurableFiles.createDirectories(directory.current());
    DurableFiles.write(
        directory.configuration(), RatisRecovery.entry(TERM, index + 1, self).toByteArray());
    MetaFile.write(directory.meta(), TERM);
  }
}
