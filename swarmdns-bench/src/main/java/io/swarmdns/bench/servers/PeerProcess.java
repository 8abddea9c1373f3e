package io.swarmdns.bench.servers;

import io.swarmdns.bench.IoAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The process of a third-party DNS server, with its output redirected to a log file. Closing this
/// object stops the process.
public record PeerProcess(Process process, Path log) implements AutoCloseable {
  private static final long START_SECONDS_MAX = 30;
  private static final long STOP_SECONDS_MAX = 10;
  private static final long POLL_MILLIS = 50;

  public static PeerProcess start(Path log, List<String> command) throws IOException {
    var process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    return new PeerProcess(process, log);
  }

  /// Retries the trial action until it succeeds, which shows that the server has started.
  ///
  /// @throws IOException if the server exits or the timeout expires; the message contains the
  ///   server's log
  public void await(IoAction trial) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
    while (true) {
      try {
        trial.run();
        return;
      } catch (IOException e) {
        if (!process.isAlive() || System.nanoTime() > deadline) {
          close();
          throw new IOException(
              "the server exited or did not become ready in time; its log: "
                  + Files.readString(log),
              e);
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  /// Returns the beginning of a Knot DNS configuration. The text ends inside the `server` section,
  /// so callers can append server settings.
  public static String knotPreamble(Path home, int port) {
    return """
    database:
      storage: "%1$s"
    log:
      - target: stderr
        any: error
    server:
        listen: 127.0.0.1@%2$d
        rundir: "%1$s"
    """
        .formatted(home.toAbsolutePath(), port);
  }
}
