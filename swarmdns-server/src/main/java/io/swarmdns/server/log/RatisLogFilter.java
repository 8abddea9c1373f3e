package io.swarmdns.server.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the Raft engine's own lines out of the log: they name its classes and ids, and what
/// follows from them the node says itself. What the machine has done to it is passed on in a plain
/// line.
final class RatisLogFilter extends Filter<ILoggingEvent> {
  private static final Logger LOG = LoggerFactory.getLogger(RatisLogFilter.class);
  private static final String RATIS_PACKAGE = "org.apache.ratis";

  @Override
  public FilterReply decide(ILoggingEvent event) {
    if (!event.getLoggerName().startsWith(RATIS_PACKAGE)) {
      return FilterReply.NEUTRAL;
    }
    var cause = event.getThrowableProxy();
    while (cause != null && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause != null && !cause.getClassName().startsWith(RATIS_PACKAGE)) {
      // Without its numbers it is the same line each time, and is counted.
      var why =
          Objects.requireNonNullElse(cause.getMessage(), cause.getClassName())
              .replaceAll("(?<![\\w./:-])\\d+\\b", "N");
      LOG.warn("the replicated log has met an error: {} (log.level debug shows more)", why);
    }
    return FilterReply.DENY;
  }
}
