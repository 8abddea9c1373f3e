package io.swarmdns.server.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RepeatedFailureFilterTest {
  private static final int MANY = 10_000;

  private final LoggerContext context = new LoggerContext();
  private final AtomicLong nanos = new AtomicLong();
  private final RepeatedFailureFilter filter = new RepeatedFailureFilter(nanos::get);

  private int admitted(String logger, String message, @Nullable Throwable cause) {
    return admitted(logger, Level.ERROR, message, cause);
  }

  private int admitted(String logger, Level level, String message, @Nullable Throwable cause) {
    int admitted = 0;
    for (int i = 0; i < MANY; i++) {
      var event =
          new LoggingEvent("", context.getLogger(logger), level, message, cause, new Object[] {i});
      if (filter.decide(event) != FilterReply.DENY) {
        admitted++;
      }
    }
    return admitted;
  }

  @Test
  void aFewLinesOfEachFailureKindAreLogged() {
    var full = new IOException("No space left on device");
    assertEquals(
        RepeatedFailureFilter.LINES_MAX, admitted("org.apache.ratis.Log", "entry {}", full));
    assertEquals(
        RepeatedFailureFilter.LINES_MAX, admitted("org.apache.ratis.Log", "entry {}", null));
    assertEquals(RepeatedFailureFilter.LINES_MAX, admitted("io.swarmdns.A", "entry {}", full));
    assertEquals(RepeatedFailureFilter.LINES_MAX, admitted("io.swarmdns.A", "another {}", full));
    nanos.addAndGet(RepeatedFailureFilter.INTERVAL.toNanos());
    assertEquals(
        RepeatedFailureFilter.LINES_MAX, admitted("org.apache.ratis.Log", "entry {}", full));
  }

  @Test
  void identicalWarningsAreSuppressedAndCounted() {
    assertEquals(MANY, admitted("io.swarmdns.A", "a line {}", null));
    assertEquals(
        RepeatedFailureFilter.IDENTICAL_MAX, admitted("io.swarmdns.A", "the disk is full", null));
    assertEquals(MANY, admitted("io.swarmdns.A", Level.INFO, "example.org changed", null));
    nanos.addAndGet(RepeatedFailureFilter.IDENTICAL_INTERVAL.toNanos());
    assertEquals(
        RepeatedFailureFilter.IDENTICAL_MAX, admitted("io.swarmdns.A", "the disk is full", null));
  }
}
