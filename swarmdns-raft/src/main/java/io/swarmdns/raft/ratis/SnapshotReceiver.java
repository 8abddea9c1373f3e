package io.swarmdns.raft.ratis;

import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;

/// Passes the chunks of the leader's snapshot to Ratis (InstallSnapshot, Raft §7). Thread-safe.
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

  synchronized InstallSnapshotReplyProto receive(InstallSnapshotRequestProto chunk)
      throws IOException, StatusException {
    var division =
        server.getDivision(ProtoUtils.toRaftGroupId(chunk.getServerRequest().getRaftGroupId()));
    if (!isReady(division)) {
      throw Status.UNAVAILABLE
          .withDescription("the replicated log is starting, stopping or restoring a snapshot")
          .asException();
    }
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
