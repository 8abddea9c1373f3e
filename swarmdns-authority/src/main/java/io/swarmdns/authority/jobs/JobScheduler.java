package io.swarmdns.authority.jobs;

import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the leader's jobs: zone refresh, signing, catalog synchronization and NOTIFY. Thread-safe.
///
/// A job does the work that is due and returns the delay until its next run. The scheduler sleeps
/// until the earliest deadline, and starts overdue runs in the order of their deadlines. A job that
/// blocks runs on worker threads within its own concurrency limit, so it never delays another job.
/// A run that throws is retried after a delay that grows with each consecutive failure.
///
/// To add a job, call one of the `add` methods and then schedule its first run. All jobs end when
/// the timer shuts down.
public final class JobScheduler {
  private static final Logger LOG = LoggerFactory.getLogger(JobScheduler.class);

  /// A run that returns this delay, or a longer one, is not repeated until the job is scheduled
  /// again.
  public static final Duration NEVER = Duration.ofDays(365);

  /// The maximum number of times that the retry delay doubles after consecutive failures.
  private static final int DOUBLINGS_MAX = 2;

  private static final Duration TIMER_JOB_RETRY = Duration.ofSeconds(1);
  private static final long NO_DEADLINE = Long.MAX_VALUE;

  private final LongSupplier clockMillis;
  private final ScheduledExecutorService timer;
  private final ExecutorService workers;

  // The scheduler's monitor guards these fields and the state of every job. No task runs while the
  // monitor is held.
  private final List<KeyedJob<?>> jobs = new ArrayList<>();
  private @Nullable ScheduledFuture<?> alarm;
  private long alarmMillis = NO_DEADLINE;

  @FunctionalInterface
  public interface Task {
    /// Does the work that is due, and returns the delay until the next run.
    Duration run() throws InterruptedException;
  }

  @FunctionalInterface
  public interface KeyedTask<K> {
    /// Does the work that is due for a key, and returns the delay until the key's next run.
    Duration run(K key) throws InterruptedException;
  }

  /// @param sinceLastSuccess empty if no run has succeeded yet
  /// @param backlog the number of runs that are due and have not started
  /// @param running the number of runs in progress
  public record JobStatus(
      String name, Optional<Duration> sinceLastSuccess, long backlog, int running) {}

  public JobScheduler(ScheduledExecutorService timer, ExecutorService workers) {
    this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), timer, workers);
  }

  /// @param clockMillis a monotonic clock that advances at the same rate as the timer
  /// @param timer an executor with a single thread, which must never block
  /// @param workers an executor that starts a virtual thread for each task
  public JobScheduler(
      LongSupplier clockMillis, ScheduledExecutorService timer, ExecutorService workers) {
    this.clockMillis = clockMillis;
    this.timer = timer;
    this.workers = workers;
  }

  /// Adds a job that is brief and never blocks. The job runs on the timer's thread, which has a
  /// higher priority than the worker threads. The job therefore runs on time even when the workers
  /// occupy all processors.
  public Job addTimerJob(String name, Task task) {
    return new Job(add(name, 1, TIMER_JOB_RETRY, Runnable::run, _ -> task.run()));
  }

  /// Adds a job that is allowed to block. Runs of the job never overlap.
  ///
  /// @param retry the delay after the first failure
  public Job addJob(String name, Duration retry, Task task) {
    return new Job(add(name, 1, retry, this::execute, _ -> task.run()));
  }

  /// Adds a job that has one deadline per key, for example per zone name. The job is allowed to
  /// block. Runs for the same key never overlap.
  public <K extends Comparable<K>> KeyedJob<K> addKeyedJob(
      String name, int concurrentMax, Duration retry, KeyedTask<K> task) {
    return add(name, concurrentMax, retry, this::execute, task);
  }

  private synchronized <K extends Comparable<K>> KeyedJob<K> add(
      String name, int concurrentMax, Duration retry, Executor executor, KeyedTask<K> task) {
    var job = new KeyedJob<>(name, concurrentMax, retry, executor, task);
    jobs.add(job);
    return job;
  }

  public synchronized List<JobStatus> status() {
    return jobs.stream().map(KeyedJob::status).toList();
  }

  /// Returns the jobs that keep failing or hang. A run fails if it throws, or calls
  /// [TaskMonitor#failRun].
  public synchronized List<TaskFailure> failures() {
    return jobs.stream().flatMap(job -> job.failure().stream()).toList();
  }

  /// Waits until no run is due or in progress. A test calls this after it has advanced the clock.
  public synchronized void runUntilIdle() throws InterruptedException {
    while (mostUrgent().nextStartMillis() <= nowMillis()
        || jobs.stream().anyMatch(job -> !job.running.isEmpty())) {
      alarmMillis = NO_DEADLINE; // The timer does not follow a clock that jumps.
      wakeBy(nowMillis());
      wait(TIMER_JOB_RETRY.toMillis());
    }
  }

  /// The time on the scheduler's monotonic clock.
  public long nowMillis() {
    return clockMillis.getAsLong();
  }

  /// The threads on which a job can do parts of its work in parallel.
  public ExecutorService workers() {
    return workers;
  }

  /// Runs an action once on a worker thread, unless the node is shutting down.
  public void execute(Runnable action) {
    try {
      workers.execute(action);
    } catch (RejectedExecutionException e) {
      LOG.debug("background task dropped: the node is shutting down");
    }
  }

  /// Runs a non-blocking action once on the timer's thread after a delay, unless the node is
  /// shutting down.
  public void executeAfter(Duration delay, Runnable action) {
    var _ = setTimer(delay.toMillis(), action);
  }

  private @Nullable ScheduledFuture<?> setTimer(long delayMillis, Runnable action) {
    try {
      return timer.schedule(action, delayMillis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("timer task dropped: the node is shutting down");
      return null;
    }
  }

  /// Ensures that [#dispatch] runs no later than the deadline.
  private void wakeBy(long deadlineMillis) {
    if (deadlineMillis < alarmMillis) {
      if (alarm != null) {
        alarm.cancel(false);
      }
      alarmMillis = deadlineMillis;
      alarm = setTimer(Math.max(0, deadlineMillis - nowMillis()), this::dispatch);
    }
  }

  /// Starts at most one due run per call, so that a backlog does not delay other users of the
  /// timer.
  private void dispatch() {
    Runnable run = () -> {};
    synchronized (this) {
      alarmMillis = NO_DEADLINE;
      long now = nowMillis();
      if (mostUrgent().nextStartMillis() <= now) {
        run = mostUrgent().takeRun(now);
      }
      wakeBy(mostUrgent().nextStartMillis());
    }
    run.run();
  }

  private KeyedJob<?> mostUrgent() {
    return Collections.min(jobs, Comparator.comparingLong(KeyedJob::nextStartMillis));
  }

  /// A job with a single deadline.
  public static final class Job {
    private final KeyedJob<String> job;

    private Job(KeyedJob<String> job) {
      this.job = job;
    }

    /// See [KeyedJob#onFailure].
    public Job onFailure(Consumer<RuntimeException> listener) {
      job.onFailure((_, failure) -> listener.accept(failure));
      return this;
    }

    /// Runs the job as soon as possible. If it is running, it runs again afterwards.
    public void wake() {
      schedule(Duration.ZERO);
    }

    /// See [KeyedJob#schedule].
    public void schedule(Duration delay) {
      job.schedule(job.name, delay);
    }

    /// See [KeyedJob#scheduleWithin].
    public void scheduleWithin(Duration delay) {
      job.scheduleWithin(job.name, delay);
    }

    /// Schedules a run, unless the job is running or already has a deadline.
    public void scheduleIfIdle(Duration delay) {
      job.scheduleIfIdle(job.name, delay);
    }
  }

  /// A job with one deadline per key.
  public final class KeyedJob<K extends Comparable<K>> {
    private final String name;
    private final int concurrentMax;
    private final Duration retry;
    private final Executor executor;
    private final KeyedTask<K> task;
    private final DeadlineQueue<K> waiting = new DeadlineQueue<>();

    /// The keys that are due, ordered by [#rank] instead of by deadline.
    private final DeadlineQueue<K> ranked = new DeadlineQueue<>();

    private @Nullable ToLongFunction<K> rank;

    /// The time at which the last run started.
    private long lastStartMillis;

    /// The keys for which a run is in progress. Each value is the deadline of the key's next run,
    /// if one was requested during the current run.
    private final Map<K, Long> running = new HashMap<>();

    private final Map<K, Integer> consecutiveFailures = new HashMap<>();

    /// Has an entry for each key that is running or waits for a retry.
    private final Map<K, TaskMonitor> monitors = new TreeMap<>();

    /// The keys that have failed twice in a row. The second attempt can be hours after the first.
    private final Set<K> failedAgain = new HashSet<>();

    private Optional<Long> lastSuccessMillis = Optional.empty();
    private volatile int heldBack;
    private volatile BiConsumer<K, RuntimeException> failureListener;

    private KeyedJob(
        String name, int concurrentMax, Duration retry, Executor executor, KeyedTask<K> task) {
      this.name = name;
      this.concurrentMax = concurrentMax;
      this.retry = retry;
      this.executor = executor;
      this.task = task;
      failureListener =
          (_, failure) ->
              LOG.error("background job '{}' failed and will be retried", name, failure);
    }

    /// Reports failed runs to a listener instead of the scheduler's log.
    public KeyedJob<K> onFailure(BiConsumer<K, RuntimeException> listener) {
      failureListener = listener;
      return this;
    }

    /// Starts the runs that are due in ascending order of a rank, instead of in the order of their
    /// deadlines.
    ///
    /// @param order computes a key's rank, below `Long.MAX_VALUE`, after the key has become due;
    ///   must not block
    public void rankBy(ToLongFunction<K> order) {
      synchronized (JobScheduler.this) {
        rank = order;
      }
    }

    /// Sets or replaces the deadline of a key. If a run for the key is in progress, the next run
    /// starts at this deadline or after the delay that the run returns, whichever is earlier.
    public void schedule(K key, Duration delay) {
      synchronized (JobScheduler.this) {
        if (running.replace(key, deadline(delay)) == null) {
          enqueue(key, deadline(delay));
        }
      }
    }

    /// Like [#schedule], but never postpones a run, so all events within the delay share one run.
    public void scheduleWithin(K key, Duration delay) {
      synchronized (JobScheduler.this) {
        if (deadline(delay) < running.getOrDefault(key, waiting.millisOf(key))
            && ranked.millisOf(key) == NO_DEADLINE) {
          schedule(key, delay);
        }
      }
    }

    private void scheduleIfIdle(K key, Duration delay) {
      synchronized (JobScheduler.this) {
        if (running.isEmpty() && nextStartMillis() == NO_DEADLINE) {
          schedule(key, delay);
        }
      }
    }

    public boolean isRunning(K key) {
      synchronized (JobScheduler.this) {
        return running.containsKey(key);
      }
    }

    /// Sets the number of keys that are due but that the caller has not scheduled yet. The job's
    /// status adds them to its backlog.
    public void reportHeldBack(int count) {
      heldBack = count;
    }

    private long deadline(Duration delay) {
      return delay.compareTo(NEVER) < 0 ? nowMillis() + delay.toMillis() : NO_DEADLINE;
    }

    private void enqueue(K key, long deadlineMillis) {
      ranked.remove(key);
      if (deadlineMillis == NO_DEADLINE) {
        waiting.remove(key);
        forgetFailure(key);
      } else {
        waiting.put(key, deadlineMillis);
      }
      wakeBy(nextStartMillis());
    }

    private long nextStartMillis() {
      if (running.size() >= concurrentMax) {
        return NO_DEADLINE;
      }
      return ranked.firstMillis() == NO_DEADLINE ? waiting.firstMillis() : lastStartMillis;
    }

    private Runnable takeRun(long nowMillis) {
      while (rank != null && waiting.firstMillis() <= nowMillis) {
        var due = waiting.next(nowMillis).orElseThrow();
        ranked.put(due, rank.applyAsLong(due));
      }
      var key = ranked.next(NO_DEADLINE - 1).or(() -> waiting.next(nowMillis)).orElseThrow();
      lastStartMillis = nowMillis;
      running.put(key, NO_DEADLINE);
      var monitor =
          monitors.computeIfAbsent(
              key,
              _ ->
                  new TaskMonitor(name, () -> TimeUnit.MILLISECONDS.toNanos(nowMillis()))
                      .allow(TaskMonitor.LONG_STEP));
      return () -> executor.execute(() -> run(key, monitor));
    }

    private void run(K key, TaskMonitor monitor) {
      var next = new AtomicReference<@Nullable Duration>();
      boolean wasFailing = monitor.isFailing();
      monitor.run(() -> {
        try {
          next.set(task.run(key));
        } catch (RuntimeException e) {
          monitor.failed(ExceptionText.of(e));
          failureListener.accept(key, e);
        }
      });
      synchronized (JobScheduler.this) {
        if (!monitor.isFailing()) {
          forgetFailure(key);
        } else if (wasFailing) {
          failedAgain.add(key);
        }
        finish(key, next.get());
      }
    }

    private void forgetFailure(K key) {
      monitors.remove(key);
      failedAgain.remove(key);
    }

    /// Names only the first key, because one cause often affects thousands.
    private Optional<TaskFailure> failure() {
      for (var entry : monitors.entrySet()) {
        var key = entry.getKey();
        var failure = entry.getValue().failure();
        if (failure.isPresent() && (failedAgain.contains(key) || entry.getValue().isHanging())) {
          var subject = key + (failedAgain.size() > 1 ? " (and others)" : "");
          return key.equals(name)
              ? failure
              : Optional.of(new TaskFailure(name, subject + ": " + failure.get().cause()));
        }
      }
      return Optional.empty();
    }

    /// @param next the delay that the run returned, or null if it failed
    private void finish(K key, @Nullable Duration next) {
      synchronized (JobScheduler.this) {
        if (next != null) {
          consecutiveFailures.remove(key);
        }
        if (next != null && !monitors.containsKey(key)) {
          lastSuccessMillis = Optional.of(nowMillis());
        }
        long requested = Objects.requireNonNull(running.remove(key));
        enqueue(key, Math.min(requested, deadline(next == null ? backOff(key) : next)));
        JobScheduler.this.notifyAll();
      }
    }

    private Duration backOff(K key) {
      int failures = consecutiveFailures.merge(key, 1, Integer::sum);
      return retry.multipliedBy(1L << Math.min(failures - 1, DOUBLINGS_MAX));
    }

    private JobStatus status() {
      long now = nowMillis();
      var sinceLastSuccess = lastSuccessMillis.map(millis -> Duration.ofMillis(now - millis));
      long backlog = waiting.countDue(now) + ranked.countDue(NO_DEADLINE) + heldBack;
      return new JobStatus(name, sinceLastSuccess, backlog, running.size());
    }
  }
}
