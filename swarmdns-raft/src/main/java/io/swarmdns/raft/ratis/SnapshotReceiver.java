package io.swarmdns.raft.ratis;

import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;

/// Passes the chunks of the leader's snapshot to Ratis (InstallSnapshot, Raft §7). Calls must not
/// overlap with each other or with an append.
///
/// After the last chunk, Ratis pauses the state machine, moves the snapshot into place, and signals
/// the apply thread to restore it. If one of these steps fails, the state machine stays paused and
/// Ratis rejects all further snapshots. This class therefore rejects chunks while the apply thread
/// would miss the signal, and stops the log after any other such failure, so that it is reopened.
final class SnapshotReceiver {
  private final RaftServer server;

  /// The applied index at which the log was copied. A repeated snapshot causes no second copy.
  private long copiedIndex = Long.MIN_VALUE;

  SnapshotReceiver(RaftServer server) {
    this.server = server;
  }

  InstallSnapshotReplyProto receive(InstallSnapshotRequestProto chunk)
      throws IOException, StatusException {
    var division =
        server.getDivision(ProtoUtils.toRaftGroupId(chunk.getServerRequest().getRaftGroupId()));
    if (!isReady(division)) {
      throw unavailable("the replicated log is starting, stopping or restoring a snapshot");
    }
    if (chunk.getLeaderTerm() < division.getInfo().getCurrentTerm()) {
      // Ratis rejects the chunk of a deposed leader, but would still adopt its configuration.
      return server.installSnapshot(
          chunk.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
    }
    requireReplaceableLog(division, chunk);
    try {
      prepareReplacement(division, chunk.getSnapshotChunk());
      var reply = server.installSnapshot(chunk);
      if (chunk.getSnapshotChunk().getDone()
          && reply.getResult() == InstallSnapshotResult.SUCCESS) {
        ((RatisStateMachine) division.getStateMachine()).finishInstallation();
      }
      return reply;
    } catch (IOException | RuntimeException e) {
      var machine = (RatisStateMachine) division.getStateMachine();
      if (machine.getLifeCycleState() == LifeCycle.State.PAUSED) {
        machine.installationFailed(e);
      }
      throw e;
    }
  }

  /// Ratis installs a snapshot correctly only if the log is synced and ends before the snapshot
  /// does (RATIS-2902). It discards queued writes, and loses track of later entries. It also keeps
  /// entries that conflict with the snapshot, and could replicate them as a leader.
  private void requireReplaceableLog(
      RaftServer.Division division, InstallSnapshotRequestProto chunk)
      throws IOException, StatusException {
    var log = division.getRaftLog();
    var last = TermIndex.valueOf(chunk.getSnapshotChunk().getTermIndex());
    if (log.getLastCommittedIndex() >= last.getIndex()) {
      return; // Ratis responds that the snapshot is already installed.
    }
    var writes = ((RatisStateMachine) division.getStateMachine()).data();
    if (writes.isTruncating(log) || log.getFlushIndex() < log.getNextIndex() - 1) {
      throw unavailable("the replicated log is still writing entries");
    }
    var own = log.getTermIndex(last.getIndex());
    if (own != null) {
      // The heartbeat commits a matching entry, and ends this node's own leadership in any case.
      var result = server.appendEntries(heartbeatThatCommits(last, chunk)).getResult();
      if (result != AppendResult.NOT_LEADER && !own.equals(last)) {
        var _ = log.truncate(last.getIndex());
      }
      throw unavailable("the replicated log is committing or removing its own entries first");
    }
  }

  private static AppendEntriesRequestProto heartbeatThatCommits(
      TermIndex entry, InstallSnapshotRequestProto chunk) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(chunk.getServerRequest())
        .setLeaderTerm(chunk.getLeaderTerm())
        .setPreviousLog(entry.toProto())
        .setLeaderCommit(entry.getIndex())
        .setInitializing(true) // Leaves the life cycle of a new member unchanged.
        .build();
  }

  /// The leader sends the snapshot again after a pause.
  private static StatusException unavailable(String reason) {
    return Status.UNAVAILABLE.withDescription(reason).asException();
  }

  private void prepareReplacement(
      RaftServer.Division division, InstallSnapshotRequestProto.SnapshotChunkProto chunk)
      throws IOException {
    long applied = division.getInfo().getLastAppliedIndex();
    if (chunk.getRequestIndex() > 0
        || chunk.getFileChunksCount() == 0
        || applied == copiedIndex
        || applied >= chunk.getTermIndex().getIndex()) {
      return;
    }
    if (applied < division.getRaftLog().getLastCommittedIndex()) {
      throw new IOException("this node is still applying its own committed entries");
    }
    if (((RatisStateMachine) division.getStateMachine())
        .prepareReplacement(chunk.getFileChunks(0).getData().newInput())) {
      copiedIndex = applied;
    }
  }

  private static boolean isReady(RaftServer.Division division) {
    var machine = division.getStateMachine();
    if (machine.getLifeCycleState() != LifeCycle.State.RUNNING) {
      return false;
    }
    try {
      var snapshot = machine.getLatestSnapshot();
      long applied = division.getInfo().getLastAppliedIndex();
      return snapshot == null || applied >= snapshot.getIndex();
    } catch (IllegalStateException _) {
      return false; // The apply thread does not exist yet.
    }
  }
}
