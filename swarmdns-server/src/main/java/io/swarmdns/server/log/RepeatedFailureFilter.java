package io.swarmdns.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a few failures of a kind through, and tells how many it has left out.
///
/// What fails because a disk is full fails thousands of times a second, each time with a stack
/// trace; and the log's lines often go to the same disk. So of lines of libraries, and of ours with
/// a stack trace, some come through every ten seconds. Of our other warnings those are counted that
/// say the very same, because something is tried every few seconds for days. What outsiders can
/// cause at will goes through [RateLimitedLogger]. Thread-safe.
final class RepeatedFailureFilter extends Filter<ILoggingEvent> {
  static final int LINES_MAX = 5;
  static final Duration INTERVAL = Duration.ofSeconds(10);

  /// Equal warnings in [#IDENTICAL_INTERVAL]: what comes and goes is told each time.
  static final int IDENTICAL_MAX = 3;

  static final Duration IDENTICAL_INTERVAL = Duration.ofHours(1);

  private static final int KINDS_MAX = 1000;
  private static final String OWN_PACKAGE = "io.swarmdns.";
  private static final Logger LOG = LoggerFactory.getLogger(RepeatedFailureFilter.class);

  private final Map<Kind, Window> windows = new ConcurrentHashMap<>();
  private final LongSupplier nanoTime;

  /// @param message before its arguments are put in; libraries often put them in themselves
  private record Kind(String logger, String cause, String message) {}

  RepeatedFailureFilter(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  @Override
  public FilterReply decide(ILoggingEvent event) {
    boolean ours = event.getLoggerName().startsWith(OWN_PACKAGE);
    var cause = event.getThrowableProxy();
    boolean isPlain = ours && cause == null;
    if (isPlain && !event.getLevel().isGreaterOrEqual(Level.WARN)) {
      return FilterReply.NEUTRAL;
    }
    if (windows.size() > KINDS_MAX) {
      windows.clear();
    }
    var kind =
        new Kind(
            event.getLoggerName(),
            cause == null ? "" : cause.getClassName(),
            isPlain ? event.getFormattedMessage() : ours ? event.getMessage() : "");
    var account =
        windows.computeIfAbsent(
            kind,
            _ ->
                isPlain
                    ? new Window(IDENTICAL_INTERVAL, IDENTICAL_MAX)
                    : new Window(INTERVAL, LINES_MAX));
    return account.tryAcquire() ? FilterReply.NEUTRAL : FilterReply.DENY;
  }

  /// What came of one kind lately.
  private final class Window {
    private final long intervalNanos;
    private final int linesMax;
    private long startNanos = nanoTime.getAsLong();
    private int lines;

    Window(Duration interval, int linesMax) {
      intervalNanos = interval.toNanos();
      this.linesMax = linesMax;
    }

    boolean tryAcquire() {
      int leftOut;
      synchronized (this) {
        long now = nanoTime.getAsLong();
        if (now - startNanos < intervalNanos) {
          lines++;
          return lines <= linesMax;
        }
        leftOut = Math.max(0, lines - linesMax);
        startNanos = now;
        lines = 1;
      }
      if (leftOut > 0) {
        LOG.warn("{} lines like the next one were left out", leftOut);
      }
      return true;
    }
  }
}
