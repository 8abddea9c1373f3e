package io.swarmdns.system;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The timer thread that all periodic and delayed work of a node shares. Tasks must not block this
/// thread; use [#repeatOn] to run blocking work on an executor.
///
/// Unlike the JDK's executors, this timer logs an exception from a periodic task and keeps
/// repeating the task. A component that can stop before the node does should use a [#child].
/// Thread-safe.
public final class SharedTimer extends AbstractExecutorService implements ScheduledExecutorService {
  private static final Logger LOG = LoggerFactory.getLogger(SharedTimer.class);

  /// A task with a longer interval is retried early, so that its problem ends soon after the cause.
  private static final Duration RETRY = Duration.ofSeconds(15);

  private final ScheduledExecutorService thread;
  private final Map<TaskMonitor, SharedTimer> monitors;
  private final boolean ownsThread;
  private volatile boolean isStopped;

  public SharedTimer() {
    // ThreadPriorities recognizes the thread by this name.
    var factory = Thread.ofPlatform().name("swarm-timer").daemon().factory();
    thread = Executors.newSingleThreadScheduledExecutor(factory);
    monitors = new ConcurrentHashMap<>();
    ownsThread = true;
  }

  private SharedTimer(SharedTimer parent) {
    thread = parent.thread;
    monitors = parent.monitors;
    ownsThread = false;
  }

  /// Returns a timer that uses the same thread. Shutting down the child cancels only the child's
  /// own tasks.
  public SharedTimer child() {
    return new SharedTimer(this);
  }

  /// Includes a task that runs elsewhere in the [#failures].
  public TaskMonitor watch(TaskMonitor monitor) {
    monitors.put(monitor, this);
    return monitor;
  }

  /// Returns the lasting failures among the tasks of the node's timer and all its children.
  public List<TaskFailure> failures() {
    return monitors.keySet().stream()
        .flatMap(monitor -> monitor.failure().stream())
        .sorted(Comparator.comparing(TaskFailure::task))
        .toList();
  }

  /// Runs a short task on the timer thread: first after `delay`, then with `interval` between runs.
  ///
  /// @param name identifies the task for the operator
  public void repeat(String name, Duration delay, Duration interval, Runnable task) {
    repeatOn(name, Runnable::run, delay, interval, task::run);
  }

  /// Like [#repeat], but runs the task on `executor`. A run is skipped while the previous one is
  /// still in progress.
  public TaskMonitor repeatOn(
      String name, Executor executor, Duration delay, Duration interval, TaskMonitor.Work task) {
    var monitor = watch(new TaskMonitor(name));
    var start = withoutOverlap(executor, () -> monitor.run(() -> runUnlessStopping(task)));
    var _ = scheduleWithFixedDelay(start, delay.toNanos(), interval.toNanos(), NANOSECONDS);
    if (interval.compareTo(RETRY) > 0) {
      Runnable retry =
          () -> {
            if (monitor.isFailing()) {
              start.run();
            }
          };
      var _ = scheduleWithFixedDelay(retry, RETRY.toNanos(), RETRY.toNanos(), NANOSECONDS);
    }
    return monitor;
  }

  /// After the shutdown, failures from closed components are expected.
  private void runUnlessStopping(TaskMonitor.Work task) throws IOException, InterruptedException {
    try {
      task.run();
    } catch (IOException | RuntimeException e) {
      if (!isShutdown()) {
        throw e;
      }
    }
  }

  private static Runnable withoutOverlap(Executor executor, Runnable task) {
    var isRunning = new AtomicBoolean();
    Runnable run =
        () -> {
          task.run();
          isRunning.set(false);
        };
    return () -> {
      if (isRunning.compareAndSet(false, true)) {
        try {
          executor.execute(run);
        } catch (RuntimeException | Error e) {
          isRunning.set(false);
          throw e;
        }
      }
    };
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long delay, long interval, TimeUnit unit) {
    return running().scheduleWithFixedDelay(guarded(task), delay, interval, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long delay, long period, TimeUnit unit) {
    return running().scheduleAtFixedRate(guarded(task), delay, period, unit);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return running().schedule(guarded(task), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    Callable<V> unlessStopped =
        () -> {
          cancelIfStopped();
          return task.call();
        };
    return running().schedule(unlessStopped, delay, unit);
  }

  @Override
  public void execute(Runnable task) {
    running().execute(guarded(task));
  }

  private ScheduledExecutorService running() {
    if (isStopped) {
      throw new RejectedExecutionException("the timer was shut down");
    }
    return thread;
  }

  private Runnable guarded(Runnable task) {
    return () -> {
      cancelIfStopped();
      runLogged(task);
    };
  }

  /// Throws if this timer was shut down. The exception stops the underlying executor from repeating
  /// the task.
  private void cancelIfStopped() {
    if (isStopped) {
      throw new CancellationException();
    }
  }

  private void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      if (!isShutdown()) { // after shutdown, failures from already closed components are expected
        LOG.error("a background task failed; periodic tasks run again at their next interval", e);
      }
    }
  }

  /// Drops the tasks that have not started, like [#shutdownNow].
  @Override
  public void shutdown() {
    isStopped = true;
    monitors.values().removeIf(this::equals);
    if (ownsThread) {
      thread.shutdownNow();
    }
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return isStopped || thread.isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return ownsThread ? thread.isTerminated() : isShutdown();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return ownsThread ? thread.awaitTermination(timeout, unit) : isShutdown();
  }
}
