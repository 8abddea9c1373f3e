package io.swarmdns.system;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.spi.LoggingEventBuilder;

/// Logs at most one message per interval, for events that remote clients can trigger at will. The
/// next logged message reports how many messages were suppressed.
///
/// Use one instance per kind of event. Thread-safe and lock-free.
public final class RateLimitedLogger {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Logger logger;
  private final LongSupplier nanoTime;
  private final long intervalNanos;
  private final AtomicLong nextNanos;
  private final LongAdder suppressed = new LongAdder();

  /// Creates a logger that writes at most one message every ten seconds.
  public RateLimitedLogger(Logger logger) {
    this(logger, INTERVAL, System::nanoTime);
  }

  RateLimitedLogger(Logger logger, Duration interval, LongSupplier nanoTime) {
    this.logger = logger;
    this.nanoTime = nanoTime;
    this.intervalNanos = interval.toNanos();
    this.nextNanos = new AtomicLong(nanoTime.getAsLong());
  }

  /// Logs a warning if the interval has elapsed since the last one. Otherwise counts the warning as
  /// suppressed.
  ///
  /// @param format an SLF4J format string, with a `{}` placeholder for each argument
  public void warn(String format, Object... arguments) {
    warn(logger::atWarn, format, arguments);
  }

  public void warn(Marker marker, String format, Object... arguments) {
    warn(() -> logger.atWarn().addMarker(marker), format, arguments);
  }

  private void warn(Supplier<LoggingEventBuilder> event, String format, Object[] arguments) {
    long now = nanoTime.getAsLong();
    long next = nextNanos.get();
    if (now - next < 0 || !nextNanos.compareAndSet(next, now + intervalNanos)) {
      suppressed.increment();
      return;
    }
    long before = suppressed.sumThenReset();
    event
        .get()
        .log(
            before == 0 ? format : format + " (similar messages suppressed: " + before + ")",
            arguments);
  }
}
