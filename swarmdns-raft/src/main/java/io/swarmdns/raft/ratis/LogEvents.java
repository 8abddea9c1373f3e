package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogListener;
import io.swarmdns.system.ProblemMarkers;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delivers events to log listeners in order, on a dedicated thread, so that a slow listener does
/// not block the log.
final class LogEvents implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogEvents.class);
  private static final int QUEUE_MAX = 1024;
  private static final long CLOSE_MILLIS = 500;

  private final List<LogListener> listeners = new CopyOnWriteArrayList<>();
  private final ThreadPoolExecutor executor;

  LogEvents(String name) {
    executor =
        new ThreadPoolExecutor(
            1,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(QUEUE_MAX),
            Thread.ofPlatform().daemon().name(name + "-events").factory());
    executor.allowCoreThreadTimeOut(true);
  }

  /// Adds a listener. `begin` is called with the listener before the listener receives any other
  /// event.
  void add(LogListener listener, Consumer<LogListener> begin) {
    enqueue(() -> {
      listeners.add(listener);
      deliver(listener, begin);
    });
  }

  void publish(Consumer<LogListener> event) {
    enqueue(() -> listeners.forEach(listener -> deliver(listener, event)));
  }

  private void enqueue(Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException _) {
      if (!executor.isShutdown()) {
        LOG.error(
            ProblemMarkers.UNTIL_RESTART,
            "dropped an event of the replicated log: an event listener"
                + " is blocked, and {} events are already queued",
            QUEUE_MAX);
      }
    }
  }

  private static void deliver(LogListener listener, Consumer<LogListener> event) {
    try {
      event.accept(listener);
    } catch (RuntimeException e) {
      LOG.error(
          ProblemMarkers.UNTIL_RESTART,
          "event listener {} of the replicated log failed",
          listener,
          e);
    }
  }

  /// Stops accepting events, and waits briefly for the delivery of those that are queued, so that
  /// the listeners can be closed afterwards.
  @Override
  public void close() {
    executor.shutdown();
    try {
      var _ = executor.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
