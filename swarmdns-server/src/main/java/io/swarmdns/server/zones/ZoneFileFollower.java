package io.swarmdns.server.zones;

import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Runs the loads of a [FollowedDirectory] in a dedicated thread. Loads on request, and retries
/// with exponential backoff while the cluster cannot accept edits. Thread-safe.
public final class ZoneFileFollower implements AutoCloseable {
  private static final Duration RETRY_DELAY_MIN = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY_MAX = Duration.ofSeconds(60);

  private final Loader loader;
  private final Consumer<LoadReport> reports;
  private final TaskMonitor monitor =
      new TaskMonitor("zone file import").allow(TaskMonitor.LONG_STEP);
  private final Semaphore requests = new Semaphore(0);
  private final Thread thread;

  /// Reads the zone files and submits their changes as edits.
  @FunctionalInterface
  public interface Loader {
    FollowedDirectory.Outcome load() throws InterruptedException;
  }

  /// @param reports receives the report of each load, on the follower's thread
  public ZoneFileFollower(Loader loader, Consumer<LoadReport> reports) {
    this.loader = loader;
    this.reports = reports;
    thread = Thread.ofPlatform().daemon().name("zone-follower").start(this::run);
  }

  /// Requests a load of the zone files, without waiting for it.
  public void requestReload() {
    requests.release();
  }

  private void run() {
    try {
      requests.acquire();
      var retry = RETRY_DELAY_MIN;
      while (true) {
        requests.drainPermits();
        if (load()) {
          retry = RETRY_DELAY_MIN;
          requests.acquire();
        } else {
          var _ = requests.tryAcquire(retry.toMillis(), TimeUnit.MILLISECONDS);
          retry =
              retry.multipliedBy(2).compareTo(RETRY_DELAY_MAX) < 0
                  ? retry.multipliedBy(2)
                  : RETRY_DELAY_MAX;
        }
      }
    } catch (InterruptedException e) {
      // close() interrupted the thread.
    }
  }

  /// Returns false if the load must be repeated.
  private boolean load() {
    var isComplete = new AtomicBoolean();
    monitor.run(() -> {
      var outcome = loader.load();
      reports.accept(outcome.report());
      isComplete.set(outcome.complete());
      if (!outcome.complete()) {
        monitor.failed("the cluster has not accepted all zones");
      }
    });
    return isComplete.get();
  }

  /// Stops the thread. An edit in progress may or may not be committed.
  @Override
  public void close() {
    thread.interrupt();
  }

  public Optional<TaskFailure> failure() {
    return monitor.failure();
  }
}
