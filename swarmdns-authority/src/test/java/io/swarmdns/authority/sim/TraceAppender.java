package io.swarmdns.authority.sim;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import org.slf4j.LoggerFactory;

/// What simulated nodes log while this is open: lines of the trace, if somebody reads it. It must
/// not go to a console, whose lock other threads of the JVM take, too: a simulated thread that
/// waited there would go on in a later event, which the whole simulation could then wait for.
final class TraceAppender extends UnsynchronizedAppenderBase<ILoggingEvent>
    implements AutoCloseable {
  private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("io.swarmdns");

  private final Trace trace;

  TraceAppender(Trace trace) {
    this.trace = trace;
    setContext(LOGGER.getLoggerContext());
    start();
    LOGGER.setAdditive(false);
    LOGGER.addAppender(this);
    LOGGER.setLevel(trace.isPrinted() ? Level.INFO : Level.OFF);
  }

  @Override
  protected void append(ILoggingEvent event) {
    trace.print("logs", event.getLevel() + " " + event.getFormattedMessage());
  }

  @Override
  public void close() {
    LOGGER.setLevel(null);
    LOGGER.detachAppender(this);
    LOGGER.setAdditive(true);
  }
}
