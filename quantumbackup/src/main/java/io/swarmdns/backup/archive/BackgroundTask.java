package io.swarmdns.backup.archive;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/// Does one piece of work at a time, while its owner does something else. For one owner.
final class BackgroundTask<T> implements AutoCloseable {
  private @Nullable Running<T> running;

  /// What is done.
  @FunctionalInterface
  interface Work<T> {
    T run() throws IOException;
  }

  private record Running<T>(FutureTask<T> task, Thread thread) {}

  /// Begins, when what was begun before has been awaited.
  void start(Work<T> work) {
    if (running != null) {
      throw new IllegalStateException("there is work already");
    }
    var task = new FutureTask<>(work::run);
    running = new Running<>(task, Thread.ofVirtual().name("backup").start(task));
  }

  /// Whether there is work that was not awaited.
  boolean isStarted() {
    return running != null;
  }

  /// What came of the work that was begun.
  T await() throws IOException {
    var awaited = running;
    if (awaited == null) {
      throw new IllegalStateException("there is no work");
    }
    try {
      T result = awaited.task.get();
      running = null;
      return result;
    } catch (ExecutionException e) {
      running = null;
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException e) {
      close();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /// Breaks off what was begun: when this returns, nobody does it any more.
  @Override
  public void close() {
    var ended = running;
    running = null;
    boolean interrupted = false;
    while (ended != null && ended.thread.isAlive()) {
      ended.thread.interrupt();
      try {
        ended.thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
