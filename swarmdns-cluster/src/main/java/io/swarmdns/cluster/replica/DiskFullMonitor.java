package io.swarmdns.cluster.replica;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.ReplicatedLog;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Transfers leadership away from this node while its disk is full. A leader with a full disk
/// rejects all edits, which any other voter with free space could accept. If no voter has free
/// space, this node remains the leader. Thread-safe.
final class DiskFullMonitor implements LogListener {
  /// The delay between transfer attempts. Another voter may gain free space or catch up in the
  /// meantime.
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private final ReplicatedLog log;
  private final Supplier<String> self;
  private final Predicate<String> hasFreeSpace;
  private final ScheduledExecutorService timer;
  private final Executor workers;
  private boolean scheduled;

  /// @param self supplies this node's peer ID
  /// @param hasFreeSpace tests whether the named node has free disk space
  /// @param workers runs blocking tasks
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
      return; // the node is shutting down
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
