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
final class DiskFullMonitor implements LogListener {
  /// Before it is tried again, as others get room or catch up.
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private final ReplicatedLog log;
  private final Supplier<String> self;
  private final Predicate<String> hasFreeSpace;
  private final ScheduledExecutorService timer;
  private final Executor workers;
  private boolean scheduled;

  /// @param self this node's peer id
  /// @param hasFreeSpace whether a node has room on its disk, by its name
  /// @param workers run what blocks
  DiskFullMonitor(
      ReplicatedLog log,
      Supplier<String> self,
      Predicate<String> hasFreeSpace,
      ScheduledExecutorService timer,
      Executor workers) {
    this.log = log;
    this.self = self;
    this.hasFreeSpace = hasFreeSpace;
    this.timer = timer;
    this.workers = workers;
  }

  @Override
  public void leadershipGained(long term) {
    schedule(Duration.ZERO);
  }

  @Override
  public void healthChanged(LogHealth health) {
    schedule(Duration.ZERO);
  }

  private synchronized void schedule(Duration delay) {
    if (scheduled || !isFullLeader()) {
      return;
    }
    scheduled = true;
    try {
      var _ =
          timer.schedule(
              () -> workers.execute(this::transferLeadership),
              delay.toMillis(),
              TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      return; // the node is closing
    }
  }

  private boolean isFullLeader() {
    var status = log.status();
    return status.isLeader() && status.health() instanceof LogHealth.DiskShortage;
  }

  private void transferLeadership() {
    LeadershipTransfer.attempt(log, self.get(), hasFreeSpace);
    synchronized (this) {
      scheduled = false;
    }
    schedule(RETRY_INTERVAL);
  }
}
