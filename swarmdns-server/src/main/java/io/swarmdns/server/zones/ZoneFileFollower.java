package io.swarmdns.server.zones;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows a directory in a thread of its own: loads it when it is told to, and again, a little
/// later each time, as long as the swarm does not take edits. Thread-safe.
public final class ZoneFileFollower implements AutoCloseable {
  private static final Duration RETRY_DELAY_MIN = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY_MAX = Duration.ofSeconds(60);
  private static final Logger LOG = LoggerFactory.getLogger(ZoneFileFollower.class);

  private final Loader loader;
  private final Consumer<LoadReport> reports;
  private final Semaphore requests = new Semaphore(0);
  private final Thread thread;

  /// Reads files, and edits zones by what is in them.
  @FunctionalInterface
  public interface Loader {
    FollowedDirectory.Outcome load() throws InterruptedException;
  }

  /// @param reports is told what came of each load, by the follower's thread
  public ZoneFileFollower(Loader loader, Consumer<LoadReport> reports) {
    this.loader = loader;
    this.reports = reports;
    thread = Thread.ofPlatform().daemon().name("zone-follower").start(this::run);
  }

  /// Looks at the files soon. Returns at once.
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
      // Closed.
    }
  }

  /// @return whether there is nothing left to do
  private boolean load() throws InterruptedException {
    try {
      var outcome = loader.load();
      reports.accept(outcome.report());
      return outcome.complete();
    } catch (RuntimeException e) {
      LOG.error("following the zone files failed", e);
      return false;
    }
  }

  /// Ends the thread; an edit under way is made or not.
  @Override
  public void close() {
    thread.interrupt();
  }
}
