package io.swarmdns.bench;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// A computation that runs on its own virtual thread.
public record BackgroundWork<T>(Future<T> future) {
  public static <T> BackgroundWork<T> start(Callable<T> work) {
    var task = new FutureTask<>(work);
    Thread.ofVirtual().start(task);
    return new BackgroundWork<>(task);
  }

  /// Waits for the result.
  ///
  /// @throws IOException if the computation failed
  public T await() throws IOException, InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
  }
}
