package io.swarmdns.cluster.node;

import io.swarmdns.gossip.log.CurrentLog;
import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.gossip.log.LogListener;
import io.swarmdns.gossip.log.LogRole;
import io.swarmdns.gossip.log.ratis.LogLostException;
import io.swarmdns.gossip.log.ratis.RatisLog;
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

/// Looks after this node's part in the log while it runs: a log that has stopped is opened again, a
/// little later each time; one that is lost, or that this node was taken out of though it is
/// enrolled, is begun anew under another peer id. So is that of a node whose address has changed,
/// if older nodes cannot follow it there. The node answers queries all the while. Thread-safe.
final class LogCare implements LogListener, AutoCloseable {
  static final Duration REOPEN_FIRST = Duration.ofSeconds(1);
  static final Duration REOPEN_LAST = Duration.ofSeconds(60);

  /// For how long a log must work before its next stop counts as the first.
  private static final Duration STEADY = Duration.ofMinutes(2);

  private static final String ELSEWHERE = "this node was at another address when it joined it";
  private static final Logger LOG = LoggerFactory.getLogger(LogCare.class);

  private final LogOpening opening;
  private final CurrentLog door;
  private final BooleanSupplier belongs;
  private final Runnable begunAnew;
  private final ScheduledExecutorService timer;
  private final Executor workers;
  private RatisLog log;
  private Duration delay = REOPEN_FIRST;
  private long openedNanos = System.nanoTime();

  /// Why the log is given up, until another one is open.
  private @Nullable LogLostException lost;

  private LogOpening.Held held = LogOpening.Held.KEPT;

  private boolean moved;
  private boolean planned;
  private boolean closed;

  /// @param log open; `door` leads to it, and to whatever takes its place
  /// @param belongs whether the swarm still counts this node as one of its own
  /// @param begunAnew is told that the node is another peer of the log from now on
  /// @param workers run what blocks
  LogCare(
      LogOpening opening,
      RatisLog log,
      CurrentLog door,
      BooleanSupplier belongs,
      Runnable begunAnew,
      ScheduledExecutorService timer,
      Executor workers) {
    this.opening = opening;
    this.log = log;
    this.door = door;
    this.belongs = belongs;
    this.begunAnew = begunAnew;
    this.timer = timer;
    this.workers = workers;
  }

  /// Begins to look after it: a log that has stopped already counts as well.
  void start() {
    door.subscribe(this);
    healthChanged(door.status().health());
  }

  /// Handles a changed address in a cluster whose nodes do not all follow addresses. Their leader
  /// removes this node from the log, and adds it again only under another peer ID.
  synchronized void rejoinIfMoved() {
    var status = door.status();
    if (!moved && opening.hasMoved(status.members())) {
      moved = true;
      LOG.warn(
          "this node's address has changed, and older nodes cannot follow it: it joins the log again");
      if (status.role() == LogRole.LISTENER) { // the others do without it anyway
        lose(LogOpening.Held.KEPT, ELSEWHERE);
      }
    }
  }

  @Override
  public void healthChanged(LogHealth health) {
    switch (health) {
      case LogHealth.Ok _ -> LOG.debug("the log works");
      case LogHealth.Repaired(String what) ->
          LOG.warn("the log was repaired when it was opened: {}. Look at the disk", what);
      case LogHealth.DiskLow(long free, long needed) ->
          LOG.error(
              "{} has {} MiB left and needs {} MiB: no edits are taken here until there is space",
              opening.directory(),
              free >> 20,
              needed >> 20);
      case LogHealth.DiskFull(long free, long needed) -> {
        LOG.error(
            "{} has {} MiB left, and its log needs {} MiB to run: queries are answered as before,"
                + " and it is opened when there is space",
            opening.directory(),
            free >> 20,
            needed >> 20);
        plan();
      }
      case LogHealth.Stopped(String reason) -> {
        LOG.error(
            "the log has stopped: {}. Queries are answered as before; it is opened again", reason);
        plan();
      }
      case LogHealth.Removed _ -> {
        if (belongs.getAsBoolean()) {
          LOG.warn(
              "this node was taken out of the log, and is enrolled: it asks to be added again");
          plan();
        }
      }
    }
  }

  /// Gives the log up although it works: what it led to is not what the other nodes have. This node
  /// gets all of it from them.
  void giveUp(String why) {
    lose(LogOpening.Held.REPLACED, why);
  }

  /// Joins again under a peer ID that is newer than the given one.
  void rejoinAfter(String usedPeerId) {
    opening.skipPast(usedPeerId);
    lose(
        LogOpening.Held.KEPT,
        "this node's disk was rolled back to a time before it was " + usedPeerId);
  }

  private synchronized void lose(LogOpening.Held state, String why) {
    if (lost == null && !closed) {
      LOG.error("{}: this node asks its peers for all of it", why);
      lost = new LogLostException(opening.directory(), why);
      held = state;
      plan();
    }
  }

  /// One attempt after the delay, which grows from attempt to attempt.
  private synchronized void plan() {
    if (planned || closed) {
      return;
    }
    if (System.nanoTime() - openedNanos > STEADY.toNanos()) {
      delay = REOPEN_FIRST;
    }
    planned = true;
    try {
      var _ =
          timer.schedule(
              () -> workers.execute(this::attempt), delay.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      return; // the node is closing
    }
    var next = delay.multipliedBy(2);
    delay = next.compareTo(REOPEN_LAST) < 0 ? next : REOPEN_LAST;
  }

  private synchronized void attempt() {
    planned = false;
    if (closed) {
      return;
    }
    var health = log.status().health();
    var given = lost;
    if (given == null && health.follows()) {
      return;
    }
    try {
      if (given != null) {
        beginAnew(given);
      } else if (moved) {
        beginAnew(new LogLostException(opening.directory(), ELSEWHERE));
      } else if (!(health instanceof LogHealth.Removed)) {
        reopen();
      } else if (belongs.getAsBoolean()) {
        beginAnew(new LogLostException(opening.directory(), "this node was taken out of it"));
      } else {
        return;
      }
      openedNanos = System.nanoTime();
    } catch (IOException | RuntimeException e) {
      LOG.error("the log cannot be opened: {}. It is tried again", e.getMessage());
      plan();
      return;
    }
    if (!log.status().health().follows()) {
      plan();
    }
  }

  private void reopen() throws IOException {
    try {
      log.reopen();
      if (log.status().health().follows()) {
        LOG.info("the log is open again");
      }
    } catch (LogLostException e) {
      beginAnew(e);
    }
  }

  private void beginAnew(LogLostException why) throws IOException {
    lost = why;
    log.close();
    var next = opening.openAnew(why, held);
    lost = null;
    moved = false;
    held = LogOpening.Held.KEPT;
    log = next;
    door.replace(next);
    LOG.warn("this node is {} in the log from now on", opening.peerId());
    begunAnew.run();
  }

  /// Closes the log.
  @Override
  public synchronized void close() {
    closed = true;
    log.close();
  }
}
