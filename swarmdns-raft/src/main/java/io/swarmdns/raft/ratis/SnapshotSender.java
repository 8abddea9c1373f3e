package io.swarmdns.raft.ratis;

import io.grpc.ManagedChannel;
import io.swarmdns.system.ProblemMarkers;
import io.swarmdns.system.RateLimitedLogger;
import java.io.IOException;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.slf4j.LoggerFactory;

/// Sends a snapshot to a follower in chunks (InstallSnapshot, Raft §7). Only the unacknowledged
/// chunks are held in memory. Confined to the event loop of the follower's connections.
final class SnapshotSender {
  private static final RateLimitedLogger LOG =
      new RateLimitedLogger(LoggerFactory.getLogger(SnapshotSender.class));

  static final int CHUNKS_IN_FLIGHT_MAX = 8;

  private final LogAppender appender;
  private final long index;
  private final Iterator<InstallSnapshotRequestProto> chunks;
  private final RaftStream<InstallSnapshotRequestProto, InstallSnapshotReplyProto> stream;
  private final CompletableFuture<Void> installed = new CompletableFuture<>();
  private final SnapshotFile.Verifier verifier;
  private int chunksInFlight;

  SnapshotSender(LogAppender appender, SnapshotInfo snapshot, ManagedChannel channel) {
    this.appender = appender;
    index = snapshot.getIndex();
    verifier = new SnapshotFile.Verifier(snapshot.getFiles().getFirst().getFileSize());
    // The follower names a temporary directory after this ID, so a retry overwrites the partial
    // copy.
    chunks =
        appender.newInstallSnapshotRequests(snapshot.getTerm() + "-" + index, snapshot).iterator();
    stream =
        new RaftStream<>(
            channel, RaftMethods.SNAPSHOT, this::onReply, installed::completeExceptionally);
  }

  /// Starts the transfer. The result completes when the follower has stored the snapshot.
  CompletableFuture<Void> start() {
    sendChunks();
    return installed;
  }

  void cancel() {
    stream.cancel();
  }

  private void sendChunks() {
    while (chunksInFlight < CHUNKS_IN_FLIGHT_MAX && chunks.hasNext()) {
      var chunk = chunks.next();
      if (!appender.isRunning()) { // The chunk may carry the term of another leader.
        throw new IllegalStateException("this node is no longer the leader");
      }
      verify(chunk);
      chunksInFlight++;
      appender.getFollower().updateLastRpcSendTime(false);
      stream.send(chunk);
    }
    if (chunksInFlight == 0) {
      finish();
    }
  }

  /// A damaged file must not arrive completely, because the follower would then delete its own
  /// state.
  private void verify(InstallSnapshotRequestProto request) {
    for (var piece : request.getSnapshotChunk().getFileChunksList()) {
      verifier.add(piece.getData().asReadOnlyByteBuffer());
      if (piece.getDone() && !verifier.isIntact()) {
        LOG.warn(
            ProblemMarkers.RECURRING,
            "cannot send the snapshot at index {}: the file is damaged; restart this node",
            index);
        throw new IllegalStateException("the snapshot is damaged");
      }
    }
  }

  private void onReply(InstallSnapshotReplyProto reply) {
    appender.getFollower().updateLastRpcResponseTime();
    chunksInFlight--;
    switch (reply.getResult()) {
      case SUCCESS -> sendChunks();
      case ALREADY_INSTALLED -> finish();
      default -> {
        appender.onFollowerTerm(reply.getTerm());
        installed.completeExceptionally(
            new IOException("the snapshot was rejected: " + reply.getResult()));
      }
    }
  }

  private void finish() {
    cancel();
    appender.getFollower().setSnapshotIndex(index);
    appender.getFollower().setAttemptedToInstallSnapshot();
    installed.complete(null);
  }
}
