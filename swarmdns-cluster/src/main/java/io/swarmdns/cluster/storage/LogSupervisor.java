package io.swarmdns.cluster.storage;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.ReplaceableLog;
import io.swarmdns.raft.ratis.LogLostException;
import io.swarmdns.raft.ratis.RatisLog;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Supervises this node's copy of a log. A log that has stopped is reopened with exponential
/// backoff. The node rejoins under a new peer ID if the log is lost, or if the node was removed
/// from the log's members although it is still enrolled. The node continues to answer queries
/// throughout. Thread-safe.
public final class LogSupervisor implements LogListener, AutoCloseable {
  static final Duration REOPEN_DELAY_MIN = Duration.ofSeconds(1);
  static final Duration REOPEN_DELAY_MAX = Duration.ofSeconds(60);

  /// The backoff is reset once the log has run for this long.
  private static final Duration STABLE_AFTER = Duration.ofMinutes(2);

  private static final Logger LOG = LoggerFactory.getLogger(LogSupervisor.class);

  private final LogOpener opener;
  private final ReplaceableLog currentLog;
  private final BooleanSupplier isEnrolled;
  private final Runnable onNewIncarnation;
  private final ScheduledExecutorService timer;
  private final Executor workers;
  private RatisLog log;
  private Duration delay = REOPEN_DELAY_MIN;
  private long openedNanos = System.nanoTime();

  /// The reason why the log is being discarded, or null once a new log is open.
  private @Nullable LogLostException lost;

  private LogOpener.StatePolicy statePolicy = LogOpener.StatePolicy.KEEP;

  private boolean scheduled;
  private boolean closed;

  /// @param log the open log
  /// @param currentLog delegates to `log`, and later to each replacement
  /// @param isEnrolled tests whether this node is still enrolled in the cluster
  /// @param onNewIncarnation runs when this node has rejoined the log under a new peer ID
  /// @param workers runs blocking tasks
  public LogSupervisor(
      LogOpener opener,
      RatisLog log,
      ReplaceableLog currentLog,
      BooleanSupplier isEnrolled,
      Runnable onNewIncarnation,
      ScheduledExecutorService timer,
      Executor workers) {
    this.opener = opener;
    this.log = log;
    this.currentLog = currentLog;
    this.isEnrolled = isEnrolled;
    this.onNewIncarnation = onNewIncarnation;
    this.timer = timer;
    this.workers = workers;
  }

  /// Starts the supervision, and handles a log that has already stopped.
  public void start() {
    currentLog.subscribe(this);
    healthChanged(currentLog.status().health());
  }

  @Override
  public void healthChanged(LogHealth health) {
    new HaltMarker(opener.directory()).update(health);
    switch (health) {
      case LogHealth.Ok _ -> LOG.debug("the replicated log is healthy");
      case LogHealth.Repaired(String what) ->
          LOG.warn(
              "the replicated log was repaired when it was opened: {}. Check the disk for errors",
              what);
      case LogHealth.DiskLow(long free, long needed) ->
          LOG.error(
              "low disk space: {} has {} MiB free and needs {} MiB;"
                  + " this node rejects changes until space is freed",
              opener.directory(),
              free >> 20,
              needed >> 20);
      case LogHealth.DiskFull(long free, long needed) -> {
        LOG.error(
            "disk full: {} has {} MiB free, and the replicated log needs {} MiB to run;"
                + " queries are still answered, and the log is reopened when space is freed",
            opener.directory(),
            free >> 20,
            needed >> 20);
        scheduleReopen();
      }
      case LogHealth.Stopped(String reason) -> {
        LOG.error(
            "the replicated log has stopped: {}. Queries are still"
                + " answered, and the log will be reopened",
            reason);
        scheduleReopen();
      }
      case LogHealth.Halted _ -> LOG.debug("the replicated log waits for a restart or a recovery");
      case LogHealth.Removed _ -> {
        if (isEnrolled.getAsBoolean()) {
          LOG.warn(
              "this node was removed from the members of the replicated"
                  + " log but is still enrolled; rejoining the log");
          scheduleReopen();
        }
      }
    }
  }

  /// Discards a working log because its state differs from the state of the other nodes. This node
  /// then fetches the complete state from those nodes.
  public void discardAndResync(String why) {
    markLost(LogOpener.StatePolicy.DISCARD, why);
  }

  /// Replaces the log of this peer ID, unless that has already happened.
  public synchronized void replaceAfterRecovery(String peerId, LogOpener.StatePolicy state) {
    if (peerId.equals(opener.peerId())) {
      markLost(state, "the cluster was recovered from another node");
    }
  }

  /// Rejoins the log under a peer ID that is newer than `usedPeerId`.
  public void rejoinAfter(String usedPeerId) {
    opener.skipPast(PeerIds.incarnation(usedPeerId));
    markLost(
        LogOpener.StatePolicy.KEEP,
        "this node's disk was rolled back to a state from before the node used peer ID "
            + usedPeerId);
  }

  private synchronized void markLost(LogOpener.StatePolicy state, String why) {
    if (lost == null && !closed) {
      LOG.error("{}; fetching the complete replicated log from the other nodes", why);
      lost = new LogLostException(opener.directory(), why);
      statePolicy = state;
      scheduleReopen();
    }
  }

  /// Schedules one attempt to reopen the log, and doubles the delay for the next attempt.
  private synchronized void scheduleReopen() {
    if (scheduled || closed) {
      return;
    }
    if (System.nanoTime() - openedNanos > STABLE_AFTER.toNanos()) {
      delay = REOPEN_DELAY_MIN;
    }
    scheduled = true;
    try {
      var _ =
          timer.schedule(
              () -> workers.execute(this::tryReopen), delay.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      return; // the node is shutting down
    }
    var next = delay.multipliedBy(2);
    delay = next.compareTo(REOPEN_DELAY_MAX) < 0 ? next : REOPEN_DELAY_MAX;
  }

  private synchronized void tryReopen() {
    scheduled = false;
    if (closed) {
      return;
    }
    var health = log.status().health();
    var given = lost;
    if (given == null && (health.isRunning() || health instanceof LogHealth.Halted)) {
      return;
    }
    try {
      if (given != null) {
        startNewIncarnation(given);
      } else if (!(health instanceof LogHealth.Removed)) {
        reopen();
      } else if (isEnrolled.getAsBoolean()) {
        startNewIncarnation(
            new LogLostException(
                opener.directory(), "this node was removed from the log's members"));
      } else {
        return;
      }
      openedNanos = System.nanoTime();
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot open the replicated log, retrying: {}", ExceptionText.of(e));
      scheduleReopen();
      return;
    }
    if (!log.status().health().isRunning()) {
      scheduleReopen();
    }
  }

  private void reopen() throws IOException {
    try {
      log.reopen();
      if (log.status().health().isRunning()) {
        LOG.info("reopened the replicated log");
      }
    } catch (LogLostException e) {
      startNewIncarnation(e);
    }
  }

  private void startNewIncarnation(LogLostException why) throws IOException {
    lost = why;
    log.close();
    var next = opener.openNewIncarnation(why, statePolicy);
    lost = null;
    statePolicy = LogOpener.StatePolicy.KEEP;
    log = next;
    currentLog.replace(next);
    new HaltMarker(opener.directory()).update(next.status().health());
    LOG.warn("this node now uses peer ID {} in the replicated log", opener.peerId());
    onNewIncarnation.run();
  }

  /// Stops the supervision and closes the log.
  @Override
  public synchronized void close() {
    closed = true;
    log.close();
  }
}
