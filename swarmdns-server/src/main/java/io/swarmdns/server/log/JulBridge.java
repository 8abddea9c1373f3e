package io.swarmdns.server.log;

import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;

/// Redirects `java.util.logging` records to SLF4J, so that the configured level and format apply.
/// gRPC uses that API and would otherwise write to standard error in its own format. Thread-safe.
final class JulBridge extends Handler {
  /// The lowest level that is logged. At lower levels gRPC logs every frame, so log records below
  /// this level are not even created.
  private static final Level LEVEL_MIN = Level.INFO;

  private final Formatter messages = new SimpleFormatter();

  private JulBridge() {}

  /// Replaces all `java.util.logging` handlers with this bridge.
  static void install() {
    LogManager.getLogManager().reset();
    Logger root = Logger.getLogger("");
    root.setLevel(LEVEL_MIN);
    root.addHandler(new JulBridge());
  }

  @Override
  public void publish(LogRecord line) {
    if (!isLoggable(line)) {
      return;
    }
    String name = line.getLoggerName();
    LoggerFactory.getLogger(name == null ? "java.util.logging" : name)
        .atLevel(level(line.getLevel()))
        .setCause(line.getThrown())
        .log(messages.formatMessage(line));
  }

  private static org.slf4j.event.Level level(Level level) {
    int value = level.intValue();
    if (value >= Level.SEVERE.intValue()) {
      return org.slf4j.event.Level.ERROR;
    }
    if (value >= Level.WARNING.intValue()) {
      return org.slf4j.event.Level.WARN;
    }
    return value >= Level.INFO.intValue()
        ? org.slf4j.event.Level.INFO
        : org.slf4j.event.Level.DEBUG;
  }

  @Override
  public void flush() {
    // This handler has no buffer.
  }

  @Override
  public void close() {
    // This handler holds no resources.
  }
}
