package io.swarmdns.server.daemon;

import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sees to it that a node that was told to end does so in time, whatever its disk or its peers do:
/// a supervisor that has to kill it cannot tell that from a crash, and nobody would learn what it
/// waited for.
final class ShutdownWatchdog {
  /// Connections, images, the log and gossip have their own limits, which come to less than this.
  /// Supervisors wait for 30 s and then kill: what is logged must be out before.
  static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(25);

  private static final int LOGGED_FRAMES_MAX = 12;
  private static final Logger LOG = LoggerFactory.getLogger(ShutdownWatchdog.class);

  private ShutdownWatchdog() {}

  /// Waits for the end of the node in the background.
  ///
  /// @param ending the thread that ends it
  /// @param halt ends the process at once
  static void start(Thread ending, Duration timeout, Runnable halt) {
    Thread.ofPlatform()
        .daemon()
        .name("end-watch")
        .start(() -> {
          try {
            if (!ending.join(timeout)) {
              LOG.error(
                  "not ended after {} s, so it is cut short; it waited in {}",
                  timeout.toSeconds(),
                  stackTrace(ending));
              halt.run();
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private static String stackTrace(Thread thread) {
    return Arrays.stream(thread.getStackTrace())
        .limit(LOGGED_FRAMES_MAX)
        .map(StackTraceElement::toString)
        .collect(Collectors.joining(" < "));
  }
}
