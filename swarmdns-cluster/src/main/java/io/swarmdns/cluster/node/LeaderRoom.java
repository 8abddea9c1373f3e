package io.swarmdns.cluster.node;

import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.gossip.log.LogListener;
import io.swarmdns.gossip.log.ReplicatedLog;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Sees to it that no node leads whose disk is full: it would refuse all edits, and every other
/// voter with room on its disk could take them. Where none has any it goes on leading. Thread-safe.
final class LeaderRoom implements LogListener {
  /// Before it is tried again, as others get room or catch up.
  private static final Duration AGAIN = Duration.ofSeconds(2);

  private final ReplicatedLog log;
  private final Supplier<String> self;
  private final Predicate<String> hasRoom;
  private final ScheduledExecutorService timer;
  private final Executor workers;
  private boolean planned;

  /// @param self this node's peer id
  /// @param hasRoom whether a node has room on its disk, by its name
  /// @param workers run what blocks
  LeaderRoom(
      ReplicatedLog log,
      Supplier<String> self,
      Predicate<String> hasRoom,
      ScheduledExecutorService timer,
      Executor workers) {
    this.log = log;
    this.self = self;
    this.hasRoom = hasRoom;
    this.timer = timer;
    this.workers = workers;
  }

  @Override
  public void leadershipGained(long term) {
    plan(Duration.ZERO);
  }

  @Override
  public void healthChanged(LogHealth health) {
    plan(Duration.ZERO);
  }

  private synchronized void plan(Duration delay) {
    if (planned || !isFullLeader()) {
      return;
    }
    planned = true;
    try {
      var _ =
          timer.schedule(
              () -> workers.execute(this::handOver), delay.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      return; // the node is closing
    }
  }

  private boolean isFullLeader() {
    var status = log.status();
    return status.leads() && status.health() instanceof LogHealth.NoRoom;
  }

  private void handOver() {
    HandOver.of(log, self.get(), hasRoom);
    synchronized (this) {
      planned = false;
    }
    plan(AGAIN);
  }
}
