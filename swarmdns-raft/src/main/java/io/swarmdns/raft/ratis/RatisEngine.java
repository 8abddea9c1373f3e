package io.swarmdns.raft.ratis;

import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts and closes a log's Ratis server, with timeouts. Some kinds of corruption make Ratis hang
/// forever on start or close, which must not block the node's startup or shutdown. Thread-safe.
final class RatisEngine implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RatisEngine.class);

  /// The assumed rate at which the log is read and applied at startup. The start timeout is
  /// extended by the log's size divided by this rate. Any suitable disk is faster.
  private static final long LOG_BYTES_PER_SECOND = 2 << 20;

  /// The timeout for closing the Ratis server. It is long enough to apply the committed entries and
  /// write a final snapshot.
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(60);

  private static final long POLL_MILLIS = 5;

  final RaftServer server;
  private final RatisLogOptions options;
  private final RaftGroupId group;
  private @Nullable Thread shutdown;

  RatisEngine(RatisLogOptions options, RaftServer server) {
    this.options = options;
    this.server = server;
    this.group = RaftGroupId.valueOf(options.group());
  }

  /// Starts the Ratis server and waits until it is running.
  ///
  /// @param logBytes the size of the log to read, which extends the timeout
  /// @throws IOException if the start fails or times out; the caller must then close this engine
  void start(long logBytes) throws IOException {
    var started = new CompletableFuture<Void>();
    var thread =
        thread(
            "start",
            () -> {
              try {
                server.start();
                RatisThreads.stopPauseMonitor(server);
                started.complete(null);
              } catch (Throwable e) {
                // Pass every failure, including errors, to the waiting thread.
                started.completeExceptionally(e);
              }
            });
    long seconds = options.timing().startTimeout().toSeconds() + logBytes / LOG_BYTES_PER_SECOND;
    try {
      started.get(seconds, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      var cause = RatisErrors.unwrap(e);
      throw new IOException(
          "cannot start the replicated log in "
              + options.directory()
              + ": "
              + ExceptionText.of(Objects.requireNonNullElse(cause, e)),
          cause);
    } catch (TimeoutException e) {
      thread.interrupt();
      throw new IOException(
          "the replicated log in "
              + options.directory()
              + " did not start within "
              + seconds
              + " s",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      thread.interrupt();
      throw new IOException("interrupted while starting the replicated log", e);
    }
  }

  private Thread thread(String what, Runnable task) {
    return Thread.ofPlatform().daemon().name(options.peerId() + "-log-" + what).start(task);
  }

  /// Returns the Ratis division, which is the server's instance of this log's Raft group. Empty
  /// before this node is added to the group and after it is removed.
  Optional<RaftServer.Division> division() throws IOException {
    return hasGroup() ? Optional.of(server.getDivision(group)) : Optional.empty();
  }

  boolean hasGroup() {
    for (var served : server.getGroupIds()) {
      if (served.equals(group)) {
        return true;
      }
    }
    return false;
  }

  /// Starts closing the server on another thread and returns that thread. Closing waits for the
  /// threads of Ratis, so those threads must use this non-blocking method.
  synchronized Thread shutdown() {
    if (shutdown == null) {
      shutdown = thread("end", this::closeServer);
    }
    return shutdown;
  }

  private void closeServer() {
    try {
      var division = division();
      server.close();
      // RaftServer.close does not wait for a division that was already closing after a failure, so
      // wait here.
      while (division.isPresent()
          && division.get().getInfo().getLifeCycleState() != LifeCycle.State.CLOSED) {
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot close the replicated log of {}", options.peerId(), e);
    }
  }

  @Override
  public void close() {
    try {
      if (!shutdown().join(CLOSE_TIMEOUT)) {
        LOG.error(
            "the replicated log of {} did not close within {} s;"
                + " restart the node if the log does not reopen",
            options.peerId(),
            CLOSE_TIMEOUT.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
