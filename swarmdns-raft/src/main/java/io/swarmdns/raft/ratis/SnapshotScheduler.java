package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogSnapshot;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.system.LowPriorityThread;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when to take a snapshot, and writes the snapshot in the background.
///
/// A starting node must apply all entries after its newest snapshot before it can answer queries.
/// To keep that time short, a snapshot is taken in four cases:
/// - The number or total size of the entries since the last snapshot reaches a threshold.
/// - The time since the last snapshot is much longer than the time it took to write.
/// - A bulk change has ended, and the log has grown by a large part of the last snapshot's size.
/// - The log is closed, unless a replay is much faster than writing the snapshot.
///
/// The apply thread captures the state between two entries, and another thread writes the captured
/// state. Only one snapshot is written at a time.
final class SnapshotScheduler {
  /// The minimum interval between time-triggered snapshots. None is taken if no entry was applied.
  static final Duration INTERVAL_MIN = Duration.ofMinutes(1);

  /// The interval between time-triggered snapshots is at least this multiple of the last snapshot's
  /// write time.
  static final int INTERVAL_FACTOR = 50;

  /// Entries of this size belong to a bulk change, which counts as ended after [#BULK_PAUSE].
  static final int LARGE_ENTRY_BYTES = 32 << 10;

  static final Duration BULK_PAUSE = Duration.ofSeconds(5);

  /// The growth of the log below which a bulk change is replayed quickly enough.
  static final int BULK_BYTES_MIN = 4 << 20;

  /// Replaying entries takes about four times as long as restoring as many bytes of a snapshot.
  private static final int REPLAY_COST_FACTOR = 4;

  /// A new process needs 1 ms to replay a small entry. In that time, it could write this many bytes
  /// of a snapshot.
  private static final int ENTRY_COST_BYTES = 16 << 10;

  /// Smaller snapshots are written too quickly to delay a restart.
  static final int LARGE_SNAPSHOT_BYTES = 16 << 20;

  /// The time limit for the final snapshot when the log closes. Service managers allow 30 seconds
  /// for the whole shutdown.
  private static final Duration FINAL_TIMEOUT = Duration.ofSeconds(10);

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);

  private final LogStateMachine machine;
  private final SnapshotStore store;
  private final RatisLogOptions.Snapshots thresholds;
  private final LongSupplier clock;

  // Accessed only by the apply thread.
  private long entriesSince;
  private long bytesSince;

  private long reportedIndex = -1;

  /// The purgeable index at which the log's size was last measured. `isLarge` caches the result.
  private long sizedIndex = -1;

  private boolean isLarge;

  private volatile long startedNanos;
  private volatile long bulkBytes;
  private volatile long largeEntryNanos;
  private volatile boolean requested;
  private volatile CountDownLatch written = new CountDownLatch(0);
  private volatile long writeNanos;

  /// After a failed write, the counters understate the length of a replay.
  private final TaskMonitor monitor = new TaskMonitor("log snapshot").allow(TaskMonitor.LONG_STEP);

  SnapshotScheduler(
      LogStateMachine machine, SnapshotStore store, RatisLogOptions.Snapshots thresholds) {
    this(machine, store, thresholds, System::nanoTime);
  }

  /// @param clock a monotonic clock in nanoseconds
  SnapshotScheduler(
      LogStateMachine machine,
      SnapshotStore store,
      RatisLogOptions.Snapshots thresholds,
      LongSupplier clock) {
    this.machine = machine;
    this.store = store;
    this.thresholds = thresholds;
    this.clock = clock;
    startedNanos = clock.getAsLong();
  }

  /// Requests a snapshot regardless of the thresholds. May be called from any thread.
  void request() {
    requested = true;
  }

  /// Returns whether a wanted snapshot has not started yet, and no other is being written. May be
  /// called from any thread.
  boolean isPending() {
    return (requested || hasBulkChangeEnded() || (monitor.isFailing() && hasIntervalPassed()))
        && !isWriting();
  }

  private boolean hasBulkChangeEnded() {
    return bulkBytes >= BULK_BYTES_MIN
        && REPLAY_COST_FACTOR * bulkBytes >= newestBytes()
        && clock.getAsLong() - largeEntryNanos >= BULK_PAUSE.toNanos();
  }

  /// Records the index of the snapshot from which the state was loaded, so that [#poll] never
  /// returns a lower index. Ratis would stop the log if that happened. The purgeable index can be
  /// lower, because it is the index of the older of the two retained snapshots.
  void loaded(long index) {
    reportedIndex = index;
  }

  /// Counts an applied entry, and starts a snapshot if one is due. Must be called between two
  /// entries.
  ///
  /// @param bytes the entry's size, or 0 for an internal entry
  void applied(TermIndex at, int bytes) {
    entriesSince++;
    bytesSince += bytes;
    if (bytes >= LARGE_ENTRY_BYTES) {
      largeEntryNanos = clock.getAsLong();
      bulkBytes = bytesSince;
    }
    if ((requested || isDue()) && !isWriting()) {
      begin(at);
    }
  }

  private boolean isDue() {
    return entriesSince >= thresholds.afterEntries()
        || bytesSince >= thresholds.afterBytes()
        || (bytesSince > 0 && hasIntervalPassed());
  }

  private boolean hasIntervalPassed() {
    return clock.getAsLong() - startedNanos
        >= Math.max(INTERVAL_MIN.toNanos(), INTERVAL_FACTOR * writeNanos);
  }

  boolean isWriting() {
    return written.getCount() > 0;
  }

  /// Starts a snapshot if one was requested. Must be called between two entries.
  ///
  /// @return the index up to which the log can be purged, or -1 if that index has not advanced
  long poll(TermIndex at) {
    if (isPending() && at.getIndex() >= 0) {
      begin(at);
    }
    long purgeable = purgeableIndex(at.getIndex());
    if (purgeable <= reportedIndex) {
      return -1;
    }
    reportedIndex = purgeable;
    return purgeable;
  }

  /// Returns the index up to which the log can be purged. Unless the log is large, recent entries
  /// are retained even if a snapshot includes them, so that lagging members and backups can
  /// continue from the log.
  private long purgeableIndex(long applied) {
    long covered = store.purgeableIndex();
    if (covered != sizedIndex) {
      sizedIndex = covered;
      // Every start reads the whole log, even the entries that a snapshot covers.
      isLarge = store.logBytes() >= thresholds.afterBytes() / 2;
    }
    return isLarge ? covered : Math.min(covered, applied - thresholds.afterEntries());
  }

  /// Takes a final snapshot when the log closes, so that the next start need not replay the entries
  /// since the last snapshot.
  void finish(TermIndex at) {
    long end = clock.getAsLong() + FINAL_TIMEOUT.toNanos();
    if (awaitWritten(end) && needsFinalSnapshot()) {
      begin(at, Thread.ofPlatform().daemon().name("last-snapshot-" + at.getIndex())::start);
    }
    if (awaitWritten(end)) {
      return;
    }
    if (Thread.currentThread().isInterrupted()) {
      if (isWriting() || needsFinalSnapshot()) {
        LOG.warn("the final log snapshot was interrupted: the next start may take longer");
      }
    } else {
      LOG.warn(
          "the log snapshot did not finish within {} s: the next start will take longer",
          FINAL_TIMEOUT.toSeconds());
    }
  }

  private boolean needsFinalSnapshot() {
    return monitor.isFailing() || (bytesSince > 0 && !isReplayMuchFaster());
  }

  private boolean isReplayMuchFaster() {
    long replayCostBytes = REPLAY_COST_FACTOR * bytesSince + ENTRY_COST_BYTES * entriesSince;
    return !requested && newestBytes() >= Math.max(LARGE_SNAPSHOT_BYTES, 2 * replayCostBytes);
  }

  private long newestBytes() {
    return store.newest().map(SnapshotFile::payloadBytes).orElse(0L);
  }

  private boolean awaitWritten(long endNanos) {
    try {
      return written.await(endNanos - clock.getAsLong(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void begin(TermIndex at) {
    begin(at, work -> LowPriorityThread.start("snapshot-" + at.getIndex(), work));
  }

  /// Starts the thread that writes a snapshot.
  @FunctionalInterface
  private interface Writer {
    void start(Runnable work);
  }

  private void begin(TermIndex at, Writer writer) {
    var latest = store.getLatestSnapshot();
    if (latest != null && latest.getIndex() >= at.getIndex()) {
      requested = false;
      bulkBytes = 0;
      monitor.succeeded();
      return;
    }
    var content = machine.snapshot();
    if (content.isEmpty()) {
      return; // The snapshot remains due, and is retried after the next entry.
    }
    entriesSince = 0;
    bytesSince = 0;
    bulkBytes = 0;
    startedNanos = clock.getAsLong();
    requested = false;
    var done = new CountDownLatch(1);
    written = done;
    writer.start(() -> {
      try {
        write(at, content.get());
      } finally {
        done.countDown();
      }
    });
  }

  private void write(TermIndex at, LogSnapshot content) {
    long begun = clock.getAsLong();
    monitor.run(() -> {
      try (content) {
        var file = store.write(at.getTerm(), at.getIndex(), content);
        LOG.info("wrote a log snapshot at index {}: {} bytes", at.getIndex(), file.payloadBytes());
      }
    });
    writeNanos = clock.getAsLong() - begun;
  }

  Optional<TaskFailure> failure() {
    return monitor.failure();
  }
}
