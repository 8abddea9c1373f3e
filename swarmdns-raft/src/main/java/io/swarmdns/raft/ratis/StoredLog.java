package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/// The state of a log's files when a [RatisSession] starts.
///
/// @param diskFull present if the disk is too full to start Ratis, in which case the log was
///   validated only for reading
record StoredLog(
    StartMode mode,
    LogDirectory directory,
    SnapshotStore snapshots,
    LogValidator.Result validation,
    Optional<LogHealth.DiskShortage> diskFull) {
  /// The data that a session starts with.
  enum StartMode {
    /// There is neither a log nor a state to keep.
    EMPTY,
    /// There is no log, but the state machine may already contain state from the Raft group that
    /// the node is joining.
    STATE_ONLY,
    /// The node has an existing log.
    EXISTING_LOG
  }

  /// Deletes leftover files and, if there is a log, validates and repairs it.
  static StoredLog inspect(RatisLogOptions options, StartMode mode) throws IOException {
    var directory = new LogDirectory(options.directory(), options.group());
    var snapshots = new SnapshotStore(directory);
    SnapshotCleanup.deleteLeftovers(directory);
    StrayFiles.clear(directory);
    if (mode != StartMode.EXISTING_LOG) {
      return new StoredLog(mode, directory, snapshots, LogValidator.Result.NONE, Optional.empty());
    }
    // Ratis does not start if a full disk has left this file empty. The node also relies on a
    // reopened log having members only if it has a configuration entry.
    Files.deleteIfExists(directory.initialMembers());
    var diskFull = DiskSpaceCheck.checkFull(directory.storage(), DiskSpaceCheck.OPEN_BYTES);
    var validator = new LogValidator(directory, snapshots);
    var validation =
        diskFull.isPresent()
            ? validator.validateReadOnly(options.peerId())
            : validator.validate(options.peerId());
    return new StoredLog(mode, directory, snapshots, validation, diskFull);
  }

  /// Decides whether the state machine keeps its current state, and from which index entries are
  /// applied.
  RatisStateMachine.Start startOf(LogStateMachine machine) throws IOException {
    long held = mode == StartMode.EMPTY ? -1 : machine.heldIndex();
    long snapshotIndex = snapshots.scan().stream().findFirst().map(SnapshotFile::index).orElse(-1L);
    // Discard a state that is ahead of the local log, because it has diverged from the log. If
    // there is no local log yet, keep the state; its term is checked when the entries arrive.
    boolean keep =
        held <= Math.max(validation.lastIndex(), snapshotIndex) || mode == StartMode.STATE_ONLY;
    return new RatisStateMachine.Start(
        keep ? held : -1, keep && held >= 0 ? machine.heldTerm() : -1, validation.firstIndex());
  }
}
