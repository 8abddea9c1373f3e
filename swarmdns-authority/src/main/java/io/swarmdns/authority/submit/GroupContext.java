package io.swarmdns.authority.submit;

import io.grpc.Status;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditPreview;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.gossip.channel.GrpcError;
import io.swarmdns.gossip.log.ReplicatedLog;
import io.swarmdns.zone.store.ZoneStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// The parts of a placement group at a node that holds it, for the services that people and
/// programs use.
///
/// @param store the group's zones; changed by the state alone
/// @param leader brings edits to whoever leads the group
/// @param preview of edits that are not made
/// @param waits for edits to be live on the nodes that hold the group
/// @param editorStalled whether this node's editor has work and makes no progress
public record GroupContext(
    int number,
    ZoneStore store,
    GroupState state,
    ReplicatedLog log,
    LeaderClient leader,
    LiveWaits waits,
    ProgressTracker progress,
    EditPreview preview,
    BooleanSupplier editorStalled) {

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(4);

  /// Waits until this node has every edit that anybody was told of before.
  ///
  /// @throws io.grpc.StatusRuntimeException UNAVAILABLE when it cannot know that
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
          "this node reaches no leader, and may lack changes: try again, or ask another");
    }
    while (log.status().appliedIndex() < committed.index()) {
      if (System.nanoTime() - end > 0) {
        throw GrpcError.of(Status.UNAVAILABLE, "this node is behind: try again, or ask another");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }
}
