package io.swarmdns.bench;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Lets the thread that makes this clean up when the program is told to end (Ctrl-C): it is
/// interrupted, and the program waits until this is closed. To be closed last.
final class GracefulShutdown implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 60;

  private final CountDownLatch closed = new CountDownLatch(1);

  private GracefulShutdown() {}

  static GracefulShutdown install() {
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
        System.err.println("not everything was cleaned up");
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
