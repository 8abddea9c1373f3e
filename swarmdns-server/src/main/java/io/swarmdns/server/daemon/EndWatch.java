package io.swarmdns.server.daemon;

import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sees to it that a node that was told to end does so in time, whatever its disk or its peers do:
/// a supervisor that has to kill it cannot tell that from a crash, and nobody would learn what it
/// waited for.
final class EndWatch {
  /// Connections, images, the log and gossip have their own limits, which come to less than this.
  /// Supervisors wait for 30 s and then kill: what is logged must be out before.
  static final Duration END_MAX = Duration.ofSeconds(25);

  private static final int FRAMES_TOLD_MAX = 12;
  private static final Logger LOG = LoggerFactory.getLogger(EndWatch.class);

  private EndWatch() {}

  /// Waits for the end of the node in the background.
  ///
  /// @param ending the thread that ends it
  /// @param cut ends the process at once
  static void begin(Thread ending, Duration max, Runnable cut) {
    Thread.ofPlatform()
        .daemon()
        .name("end-watch")
        .start(() -> {
          try {
            if (!ending.join(max)) {
              LOG.error(
                  "not ended after {} s, so it is cut short; it waited in {}",
                  max.toSeconds(),
                  place(ending));
              cut.run();
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private static String place(Thread thread) {
    return Arrays.stream(thread.getStackTrace())
        .limit(FRAMES_TOLD_MAX)
        .map(StackTraceElement::toString)
        .collect(Collectors.joining(" < "));
  }
}
