package io.swarmdns.bench;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Gives a thread time to clean up when the JVM is asked to exit, for example by Ctrl-C. A shutdown
/// hook interrupts the thread that called [#install], and delays the exit until this object is
/// closed. Close it after all other resources.
public final class GracefulShutdown implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 60;

  private final CountDownLatch closed = new CountDownLatch(1);

  private GracefulShutdown() {}

  public static GracefulShutdown install() {
    var end = new GracefulShutdown();
    var worker = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> end.interrupt(worker)));
    return end;
  }

  private void interrupt(Thread worker) {
    if (closed.getCount() == 0) {
      return;
    }
    worker.interrupt();
    try {
      if (!closed.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        System.err.println(
            "timed out waiting for cleanup; processes, mounts or network namespaces may remain");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
