package io.swarmdns.server.log;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.swarmdns.server.config.LogSection;
import java.util.logging.LogManager;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/// Configures the process's log output: one line per event, on standard error.
///
/// Logging never blocks on the reader of standard error. Lines pass through a queue, and are
/// dropped when the queue is full.
public final class Logging {
  private static final int QUEUE_LINES_MAX = 8192;
  private static final int FLUSH_MILLIS_MAX = 2000;

  /// The pattern of a text log line. The pattern replaces control and format characters, because a
  /// message can contain untrusted input that could forge a log line or control a terminal.
  private static final String TEXT =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0}: %replace(%msg){'[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]', '?'}%n";

  private Logging() {}

  /// Replaces the current logging configuration.
  public static void configure(LogSection.Level level, LogSection.Format format) {
    LoggerContext context = context();
    context.reset();
    var console = new ConsoleAppender<ILoggingEvent>();
    console.setContext(context);
    console.setTarget("System.err");
    console.setEncoder(encoder(context, format));
    console.start();
    var queue = new AsyncAppender();
    queue.setContext(context);
    queue.setQueueSize(QUEUE_LINES_MAX);
    queue.setDiscardingThreshold(0);
    queue.setNeverBlock(true);
    queue.setMaxFlushTime(FLUSH_MILLIS_MAX);
    queue.addAppender(console);
    if (level != LogSection.Level.DEBUG) {
      queue.addFilter(new RatisLogFilter());
      queue.addFilter(new RepeatedFailureFilter(System::nanoTime));
    }
    queue.start();
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.valueOf(level.name()));
    root.addAppender(queue);
    quiet(context, level);
    // gRPC uses java.util.logging. Below INFO, it would create a log record for every frame.
    LogManager.getLogManager().reset();
    java.util.logging.Logger.getLogger("").setLevel(java.util.logging.Level.INFO);
    SLF4JBridgeHandler.install();
  }

  /// Raises the log level of libraries that log messages of no use to operators.
  private static void quiet(LoggerContext context, LogSection.Level level) {
    // Netty warns for every Unix socket that the TCP keepalive option is not supported.
    context.getLogger("io.netty.bootstrap.ServerBootstrap").setLevel(Level.ERROR);
    if (level == LogSection.Level.DEBUG) {
      context.getLogger("io.netty").setLevel(Level.INFO);
      context.getLogger("io.grpc").setLevel(Level.INFO);
      context.getLogger("org.apache.ratis").setLevel(Level.INFO);
      context.getLogger("io.scalecube").setLevel(Level.INFO);
    } else {
      // The node logs leader changes, membership changes and failures itself.
      context.getLogger("org.apache.ratis").setLevel(Level.ERROR);
      context.getLogger("io.scalecube").setLevel(Level.ERROR);
      context.getLogger("io.grpc").setLevel(Level.ERROR);
    }
  }

  /// Flushes the queued lines and stops logging.
  public static void close() {
    context().stop();
  }

  private static LoggerContext context() {
    return (LoggerContext) LoggerFactory.getILoggerFactory();
  }

  private static Encoder<ILoggingEvent> encoder(LoggerContext context, LogSection.Format format) {
    return switch (format) {
      case TEXT -> {
        var encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(TEXT);
        encoder.start();
        yield encoder;
      }
      case JSON -> {
        var encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        encoder.setWithMDC(false);
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        encoder.start();
        yield encoder;
      }
    };
  }
}
