package io.swarmdns.gossip.log.ratis;

import io.swarmdns.gossip.log.LogListener;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells listeners what happens, in order, from a thread of its own: they may take their time
/// without holding up the log.
final class LogEvents implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogEvents.class);
  private static final int QUEUE_MAX = 1024;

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

  /// Adds a listener, who is first told what `begin` says.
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
            "a listener of the log is stuck: {} events wait for it, another one is lost",
            QUEUE_MAX);
      }
    }
  }

  private static void deliver(LogListener listener, Consumer<LogListener> event) {
    try {
      event.accept(listener);
    } catch (RuntimeException e) {
      LOG.error("listener {} of the log failed", listener, e);
    }
  }

  /// Tells what waits, and then nothing more.
  @Override
  public void close() {
    executor.shutdown();
  }
}
