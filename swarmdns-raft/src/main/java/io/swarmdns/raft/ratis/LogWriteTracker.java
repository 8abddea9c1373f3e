package io.swarmdns.raft.ratis;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/// Observes the thread with which Ratis writes the log, through the callbacks for state machine
/// data. Takes no lock, because that thread may hang. Thread-safe.
final class LogWriteTracker implements StateMachine.DataApi {
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private volatile @Nullable Truncation lastTruncation;

  private volatile Sync lastSync = new Sync(RaftLog.INVALID_LOG_INDEX, 0);

  private record Sync(long index, long startNanos) {}

  /// The writer waits for this future after it has truncated the files, and then lowers the flush
  /// index.
  private static final class Truncation extends CompletableFuture<Void> {
    private final long index;
    private volatile boolean isExecuted;
    private volatile boolean precedesSync;

    Truncation(long index) {
      this.index = index;
      complete(null);
    }

    @Override
    public Void get() throws InterruptedException, ExecutionException {
      isExecuted = true;
      return super.get();
    }
  }

  /// Called when a truncation is queued.
  @Override
  public CompletableFuture<Void> truncate(long index) {
    var truncation = new Truncation(index);
    lastTruncation = truncation;
    return truncation;
  }

  /// Called by the writer before each sync.
  @Override
  public CompletableFuture<Void> flush(long index) {
    var truncation = lastTruncation;
    if (truncation != null && truncation.isExecuted) {
      truncation.precedesSync = true;
    }
    lastSync = new Sync(index, System.nanoTime());
    return DONE;
  }

  /// Ratis raises the flush index without a sync when it installs a snapshot.
  void snapshotInstalled() {
    lastTruncation = null;
    lastSync = new Sync(RaftLog.INVALID_LOG_INDEX, 0);
  }

  /// Returns whether the flush index may still refer to entries that were replaced in memory.
  boolean isTruncating(RaftLog log) {
    var truncation = lastTruncation;
    if (truncation == null) {
      return false;
    }
    return !truncation.isExecuted
        || (log.getFlushIndex() >= truncation.index && !truncation.precedesSync);
  }

  /// Returns the last synced entry, or null if it is unknown.
  @Nullable TermIndex lastSynced(RaftLog log) {
    var before = lastTruncation;
    var last = isTruncating(log) ? null : log.getTermIndex(log.getFlushIndex());
    return Objects.equals(before, lastTruncation) ? last : null;
  }

  /// Returns how long the current sync has been running, or zero if there is none.
  Duration syncDelay(RaftLog log) {
    var sync = lastSync;
    return log.getFlushIndex() < sync.index
        ? Duration.ofNanos(System.nanoTime() - sync.startNanos)
        : Duration.ZERO;
  }
}
