package io.swarmdns.system;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Runs a polling task at a short interval after recent activity, and at a long interval otherwise.
/// Waking a thread costs more than most polls do, so the long interval keeps an idle node's CPU
/// usage low. Thread-safe.
public final class AdaptivePoller {
  private final ScheduledExecutorService timer;
  private final Intervals intervals;
  private Runnable task = () -> {};
  private @Nullable ScheduledFuture<?> next;
  private volatile long activeNanos;
  private volatile boolean isIdle;

  /// The polling intervals.
  ///
  /// @param busy the interval between polls after recent activity
  /// @param idle the interval between polls when there has been no recent activity
  /// @param idleAfter the time without activity after which the poller switches to the idle
  ///   interval
  public record Intervals(Duration busy, Duration idle, Duration idleAfter) {}

  /// Creates a poller that is not yet started.
  ///
  /// @param timer a single-threaded executor; polling stops when this executor is shut down
  public AdaptivePoller(ScheduledExecutorService timer, Intervals intervals) {
    this.timer = timer;
    this.intervals = intervals;
  }

  /// Starts polling at the busy interval. Must be called only once.
  public void start(Runnable task) {
    this.task = task;
    activeNanos = System.nanoTime();
    schedule(intervals.busy());
  }

  /// Runs the next poll without delay.
  public void pollNow() {
    schedule(Duration.ZERO);
  }

  /// Records activity, which switches the poller to the busy interval. The call is very cheap if
  /// the poller already uses that interval.
  public void markActive() {
    activeNanos = System.nanoTime();
    if (isIdle) {
      wake();
    }
  }

  public boolean hasRecentActivity() {
    return System.nanoTime() - activeNanos < intervals.idleAfter().toNanos();
  }

  /// Returns a delay that makes all tasks with this interval run together, which is cheaper because
  /// they find their code in the processor's caches.
  public static Duration untilNextMultiple(Duration interval) {
    return interval.minusNanos(Math.floorMod(System.nanoTime(), interval.toNanos()));
  }

  private synchronized void wake() {
    if (isIdle) {
      isIdle = false;
      schedule(intervals.busy());
    }
  }

  private void poll() {
    isIdle = false;
    try {
      task.run();
    } finally {
      scheduleNext();
    }
  }

  private synchronized void scheduleNext() {
    isIdle = true; // set before the check, so that a concurrent markActive() calls wake()
    if (hasRecentActivity()) {
      isIdle = false;
    }
    schedule(isIdle ? untilNextMultiple(intervals.idle()) : intervals.busy());
  }

  private synchronized void schedule(Duration delay) {
    if (next != null) {
      next.cancel(false);
    }
    try {
      next = timer.schedule(this::poll, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      next = null; // the timer was shut down
    }
  }
}
