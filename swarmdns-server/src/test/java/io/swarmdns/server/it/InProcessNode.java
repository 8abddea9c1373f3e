package io.swarmdns.server.it;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.config.ConfigurationException;
import io.swarmdns.server.daemon.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/// A node in the JVM of the test, with real sockets and files. It starts in a fraction of the time
/// that a process needs, because the code is already compiled, but it cannot be killed.
///
/// Its log file also gets the messages of the other nodes that run in this JVM.
public final class InProcessNode implements AutoCloseable {
  private static final Logger PRODUCT = (Logger) LoggerFactory.getLogger("io.swarmdns");

  /// The log files of the nodes that are running.
  private static final Map<Path, FileAppender<ILoggingEvent>> LOGS = new HashMap<>();

  private final Path log;
  private final Node node;
  private final Thread starting;

  /// Starts the node, and does not wait until it is ready.
  InProcessNode(Path configuration, Path logFile) throws IOException, ConfigurationException {
    node = new Node(Configuration.read(configuration, Map.of()), Optional.of(configuration));
    log = logFile;
    attach(log);
    starting = Thread.ofPlatform().name("start").start(this::start);
  }

  public Node node() {
    return node;
  }

  private void start() {
    try {
      node.start();
    } catch (IOException | InterruptedException | RuntimeException e) {
      PRODUCT.error("the node did not start", e);
    }
  }

  /// Must be called after a `swarmdnsd` command has run in this JVM, because commands reset the
  /// logging configuration.
  static synchronized void reattachLogs() {
    List.copyOf(LOGS.keySet()).forEach(InProcessNode::attach);
  }

  private static synchronized void detach(Path file) {
    var appender = LOGS.remove(file);
    if (appender != null) {
      PRODUCT.detachAppender(appender);
      appender.stop();
    }
    if (LOGS.isEmpty()) {
      PRODUCT.setLevel(null);
      PRODUCT.setAdditive(true);
    }
  }

  private static synchronized void attach(Path file) {
    detach(file);
    var encoder = new PatternLayoutEncoder();
    encoder.setContext(PRODUCT.getLoggerContext());
    encoder.setPattern("%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0}: %msg%n");
    encoder.start();
    var appender = new FileAppender<ILoggingEvent>();
    appender.setContext(PRODUCT.getLoggerContext());
    appender.setName(file.toString());
    appender.setFile(file.toString());
    appender.setEncoder(encoder);
    appender.start();
    PRODUCT.addAppender(appender);
    PRODUCT.setLevel(Level.INFO);
    PRODUCT.setAdditive(false);
    LOGS.put(file, appender);
  }

  /// Stops the node as SIGTERM would.
  @Override
  public void close() throws IOException {
    starting.interrupt();
    try {
      node.close();
    } finally {
      detach(log);
    }
  }
}
