package io.swarmdns.system;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.MessageFormatter;

/// Records the outcomes of one background task, so that a lasting failure becomes a problem. Runs
/// must not overlap; the results may be read by any thread.
public final class TaskMonitor {
  /// The time limit for a step of a task whose duration depends on the amount of data.
  public static final Duration LONG_STEP = Duration.ofHours(1);

  private static final Duration STEP_DEFAULT = Duration.ofMinutes(1);
  private static final Logger LOG = LoggerFactory.getLogger(TaskMonitor.class);
  private static final ScopedValue<TaskMonitor> CURRENT = ScopedValue.newInstance();

  private final String name;
  private final LongSupplier nanoTime;
  private Duration stepMax = STEP_DEFAULT;

  /// The step in progress, or null between runs.
  private @Nullable String step;

  private long stepNanos;
  private boolean hasRunFailed;

  /// The cause of the last failure, or null after a success.
  private @Nullable String cause;

  private long failingSinceNanos;

  @FunctionalInterface
  public interface Work {
    void run() throws IOException, InterruptedException;
  }

  public TaskMonitor(String name) {
    this(name, System::nanoTime);
  }

  public TaskMonitor(String name, LongSupplier nanoTime) {
    this.name = name;
    this.nanoTime = nanoTime;
  }

  /// Sets the time after which a run, or a [#step] of it, counts as hung.
  public synchronized TaskMonitor allow(Duration duration) {
    stepMax = duration;
    return this;
  }

  /// Runs the task once, and logs a failure instead of throwing it.
  public void run(Work work) {
    begin("a run");
    try {
      ScopedValue.where(CURRENT, this)
          .call(() -> {
            work.run();
            return true;
          });
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (Exception | Error e) {
      logFailure(e);
    } finally {
      end();
    }
  }

  private void logFailure(Throwable failure) {
    var text = ExceptionText.of(failure);
    if (!isFailing()) {
      LOG.atWarn()
          .setCause(failure instanceof IOException ? null : failure)
          .log("the task '{}' failed and will be retried: {}", name, text);
    }
    failed(text);
  }

  /// Names the next step of the calling thread's task, and restarts its time limit.
  public static void step(String description) {
    if (CURRENT.isBound()) {
      CURRENT.get().enter(description);
    }
  }

  /// Marks the run of the calling thread's task as failed, although it continues with other work.
  public static void failRun(String cause) {
    if (CURRENT.isBound()) {
      CURRENT.get().failed(cause);
    }
  }

  /// Like [#failRun(String)], and logs the cause as a warning.
  public static void failRun(Logger log, String format, @Nullable Object... arguments) {
    log.warn(format, arguments);
    failRun(MessageFormatter.basicArrayFormat(format, arguments));
  }

  /// Starts a run of a task that does not use [#run].
  public synchronized void begin(String description) {
    hasRunFailed = false;
    enter(description);
  }

  private synchronized void enter(String description) {
    step = description;
    stepNanos = nanoTime.getAsLong();
  }

  /// Ends a run, which has succeeded unless [#failed] was called.
  public synchronized void end() {
    step = null;
    if (!hasRunFailed) {
      succeeded();
    }
  }

  public synchronized void succeeded() {
    cause = null;
  }

  public synchronized void failed(String reason) {
    if (cause == null) {
      // The time limit may have passed already, and the problem must not end in between.
      failingSinceNanos = isHanging() ? stepNanos : nanoTime.getAsLong();
    }
    cause = reason;
    hasRunFailed = true;
  }

  /// Returns whether the last outcome was a failure, however recent.
  public synchronized boolean isFailing() {
    return cause != null;
  }

  public synchronized boolean isHanging() {
    return step != null && nanoTime.getAsLong() - stepNanos >= stepMax.toNanos();
  }

  public synchronized Optional<TaskFailure> failure() {
    if (isHanging()) {
      return Optional.of(
          new TaskFailure(name, step + " has not finished within " + stepMax.toSeconds() + " s"));
    }
    return cause != null
            && nanoTime.getAsLong() - failingSinceNanos >= TaskFailure.TOLERATED.toNanos()
        ? Optional.of(new TaskFailure(name, cause))
        : Optional.empty();
  }
}
