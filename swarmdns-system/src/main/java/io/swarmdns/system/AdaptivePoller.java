package io.swarmdns.system;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Looks again and again whether there is something to do: often for a while after something has
/// happened, and rarely else. Waking a thread costs more than most looks, and a node that has
/// nothing to do should cost nothing. Thread-safe.
public final class AdaptivePoller {
  private final ScheduledExecutorService timer;
  private final Intervals intervals;
  private Runnable task = () -> {};
  private @Nullable ScheduledFuture<?> next;
  private volatile long activeNanos;
  private volatile boolean isIdle;

  /// How often to look.
  ///
  /// @param busy between two looks while something happens
  /// @param idle between two looks else
  /// @param idleAfter how long nothing must have happened for that
  public record Intervals(Duration busy, Duration idle, Duration idleAfter) {}

  /// @param timer of one thread; ends the rounds when it is shut down
  public AdaptivePoller(ScheduledExecutorService timer, Intervals intervals) {
    this.timer = timer;
    this.intervals = intervals;
  }

  /// Begins, as if something had happened now. To be called once.
  public void start(Runnable task) {
    this.task = task;
    activeNanos = System.nanoTime();
    schedule(intervals.busy());
  }

  /// Something has happened that may lead to more. Costs next to nothing while there is much.
  public void markActive() {
    activeNanos = System.nanoTime();
    if (isIdle) {
      wake();
    }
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
    isIdle = true; // first: whatever happens from here on hurries
    if (System.nanoTime() - activeNanos < intervals.idleAfter().toNanos()) {
      isIdle = false;
    }
    schedule(isIdle ? intervals.idle() : intervals.busy());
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
