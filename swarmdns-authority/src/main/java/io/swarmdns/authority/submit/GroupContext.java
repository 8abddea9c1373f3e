package io.swarmdns.authority.submit;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditPreview;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.ApplyResult;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.peer.channel.GrpcError;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.system.NodeClock;
import io.swarmdns.zone.store.ZoneStore;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The components of one placement group on a node that holds the group, for use by the admin
/// service and the APIs.
///
/// @param store the group's zones; only `state` changes them
/// @param leader sends edits to the group's current leader
/// @param waits waits until the group's nodes serve an edit
/// @param preview computes the result of an edit without applying it
/// @param editorStalled whether this node's editor has work but makes no progress
/// @param reportedLeader the node that has stated over the peer port that it leads, while the log
///   has no contact with a leader
/// @param cannotForward whether the leader's heartbeats arrive, but its peer port is unreachable
public record GroupContext(
    int number,
    ZoneStore store,
    GroupState state,
    ReplicatedLog log,
    LeaderClient leader,
    LiveWaits waits,
    ProgressTracker progress,
    EditPreview preview,
    BooleanSupplier editorStalled,
    Supplier<Optional<String>> reportedLeader,
    BooleanSupplier cannotForward) {

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(4);

  /// Returns the name of the leader that changes through this node would reach. A non-voting
  /// member, or one whose disk hangs, remembers its last leader indefinitely and keeps sending
  /// changes there.
  public Optional<String> reachableLeader() {
    var status = log.status();
    return status
        .leader()
        .map(PeerIds::node)
        .flatMap(last -> status.hasLeaderContact() ? Optional.of(last) : reportedLeader.get());
  }

  /// Returns the outcome of an earlier attempt of the same request, if any. A client retries when
  /// it has not received the reply.
  public Optional<EditOutcome> earlierOutcome(ByteString requestId) {
    return state
        .outcome(requestId)
        .map(applied ->
            switch (applied) {
              case ApplyResult.Done(long index, var zones) ->
                  new EditOutcome.Committed(index, zones, true);
              case ApplyResult.Denied(long _, var refused) -> new EditOutcome.Rejected(refused);
            });
  }

  /// Returns the time by which timed changes are due; empty while a majority of this group's voters
  /// is unreachable. Blocks.
  public OptionalLong majorityMillis(NodeClock clock) {
    long voters = log.status().members().stream().filter(it -> it.vote().isVoting()).count();
    return clock.majorityMillis((int) voters / 2 + 1);
  }

  /// Like [#catchUp], but returns false instead of throwing.
  public boolean tryCatchUp() {
    try {
      catchUp();
      return true;
    } catch (StatusRuntimeException _) {
      return false;
    }
  }

  /// Waits until this node has applied every edit that was acknowledged to any client before this
  /// call.
  ///
  /// @throws io.grpc.StatusRuntimeException with status UNAVAILABLE if no leader is reachable, or
  ///   if this node does not catch up in time
  public void catchUp() {
    long end = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
    var newest =
        leader
            .readIndex()
            .completeOnTimeout(
                new EditOutcome.NotLeader(Optional.empty()),
                CATCH_UP_TIMEOUT.toMillis(),
                TimeUnit.MILLISECONDS)
            .join();
    if (!(newest instanceof EditOutcome.Committed committed)) {
      throw GrpcError.of(
          Status.UNAVAILABLE,
          "this node cannot reach a leader, so its data may be"
              + " outdated: retry, or use another node");
    }
    while (log.status().appliedIndex() < committed.index()) {
      if (System.nanoTime() - end > 0) {
        throw GrpcError.of(
            Status.UNAVAILABLE,
            "this node has not applied the latest changes yet: retry, or use another node");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }
}
