package io.swarmdns.raft.ratis;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs rejected calls on the replicated log's port, at most once every ten seconds, so that a
/// rejected caller cannot flood the server's log output. Each line includes the number of
/// rejections suppressed since the previous line. Thread-safe.
final class DeniedCallLogger {
  private static final Logger LOG = LoggerFactory.getLogger(DeniedCallLogger.class);
  private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

  private final AtomicLong nextNanos = new AtomicLong(System.nanoTime());
  private final LongAdder suppressed = new LongAdder();

  void log(String method, String caller, String why) {
    long now = System.nanoTime();
    long next = nextNanos.get();
    if (now - next < 0 || !nextNanos.compareAndSet(next, now + INTERVAL_NANOS)) {
      suppressed.increment();
      return;
    }
    LOG.warn(
        "rejected a call on the log port ({} earlier rejections not logged): {} from {}: {}",
        suppressed.sumThenReset(),
        method,
        caller,
        why);
  }
}
