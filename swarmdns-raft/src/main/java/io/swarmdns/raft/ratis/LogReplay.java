package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.EntryFailedException;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replays a log from disk into a state machine, without starting Ratis or appending to the log. A
/// node uses this class to load its data, and so to answer queries, even when its disk is full.
final class LogReplay {
  private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);

  private final LogStateMachine machine;
  private long applied;

  private LogReplay(LogStateMachine machine) {
    this.machine = machine;
    applied = machine.heldIndex();
  }

  /// Applies the committed entries that the state machine does not have yet. The log must not be
  /// open.
  static void into(
      LogStateMachine machine,
      LogDirectory directory,
      SnapshotStore snapshots,
      LogValidator.Result found)
      throws IOException {
    var replay = new LogReplay(machine);
    replay.restore(snapshots);
    for (var segment : SegmentFile.all(directory.current())) {
      var _ = segment.read(entry -> replay.apply(entry, found.committedIndex()));
    }
    LOG.info("replayed the replicated log up to index {}", replay.applied);
  }

  /// Like [#into], but keeps the state from before an entry that fails, so that the node can serve
  /// it.
  static Optional<LogHealth.Halted> untilDefect(
      LogStateMachine machine,
      LogDirectory directory,
      SnapshotStore snapshots,
      LogValidator.Result found)
      throws IOException {
    try {
      into(machine, directory, snapshots, found);
      return Optional.empty();
    } catch (EntryFailedException e) {
      LOG.error("the replay of the replicated log has stopped", e);
      return Optional.of(e.health());
    }
  }

  private void restore(SnapshotStore snapshots) throws IOException {
    for (var snapshot : snapshots.scan()) {
      if (snapshot.index() <= applied) {
        return;
      }
      try (var in = snapshot.open()) {
        machine.restore(in, snapshot.index(), snapshot.term());
        applied = snapshot.index();
        return;
      } catch (IOException | RuntimeException e) {
        snapshots.discard(snapshot, ExceptionText.of(e));
      }
    }
    if (applied < 0) {
      machine.clear();
    }
  }

  private void apply(LogEntryProto entry, long committed) {
    if (entry.getIndex() <= applied || entry.getIndex() > committed) {
      return;
    }
    applied = entry.getIndex();
    if (entry.hasStateMachineLogEntry()) {
      machine.apply(
          entry.getTerm(),
          entry.getIndex(),
          entry.getStateMachineLogEntry().getLogData().toByteArray());
    } else if (entry.hasConfigurationEntry()
        && entry.getConfigurationEntry().getOldPeersCount() == 0) {
      machine.membersChanged(
          entry.getIndex(), Set.copyOf(RatisPeers.members(entry.getConfigurationEntry())));
    }
  }
}
