package io.swarmdns.admin.rpc;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.dnssec.keys.UnreadableKeysException;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.FeatureLevelTooLow;
import io.swarmdns.peer.channel.ResponseStream;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs admin calls on worker threads instead of event loops, limits their concurrency, and
/// converts exceptions to gRPC statuses. Client errors are returned to the client; the details of
/// internal errors are only logged.
public final class CallExecutor {
  /// The maximum number of calls that run concurrently.
  public static final int CONCURRENT_MAX = 64;

  /// The maximum number of queued calls, for pools whose calls finish without waiting for the
  /// client.
  public static final int WAITING_MAX = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(CallExecutor.class);

  private final Executor workers;
  private final Semaphore admissionPermits;
  private final Semaphore runPermits;

  public CallExecutor(Executor workers, int concurrentMax, int waitingMax) {
    this.workers = workers;
    admissionPermits = new Semaphore(concurrentMax + waitingMax);
    runPermits = new Semaphore(concurrentMax, true);
  }

  /// A task that sends its own responses.
  @FunctionalInterface
  public interface Work {
    void run() throws Exception;
  }

  /// Runs the work and responds with its result. If the work fails because the cluster's feature
  /// level is too low, the work is retried once the cluster has reached the required level.
  <T> void respond(ResponseStream<T> responses, FeatureLevelWait levels, Callable<T> work) {
    run(responses, () -> responses.complete(callAtLevel(levels, work)));
  }

  private <T> T callAtLevel(FeatureLevelWait levels, Callable<T> work) throws Exception {
    while (true) {
      try {
        return work.call();
      } catch (FeatureLevelTooLow e) {
        if (!awaitWithoutPermit(levels, e.required())) {
          throw e;
        }
      }
    }
  }

  /// Releases the permit while waiting for the feature level, so that waiting calls do not delay
  /// other calls, such as `status`.
  private boolean awaitWithoutPermit(FeatureLevelWait levels, int level)
      throws InterruptedException {
    runPermits.release();
    try {
      return levels.await(level);
    } finally {
      runPermits.acquireUninterruptibly();
    }
  }

  /// Runs the work in the gRPC context of the current call. An exception ends the call.
  ///
  /// @return false if the pool is full, in which case the call has been ended with an error
  public boolean run(ResponseStream<?> responses, Work work) {
    if (!admissionPermits.tryAcquire()) {
      responses.fail(tooBusy());
      return false;
    }
    try {
      workers.execute(
          Context.current()
              .wrap(() -> {
                runPermits.acquireUninterruptibly();
                try {
                  work.run();
                } catch (Exception e) {
                  responses.fail(status(e));
                } finally {
                  runPermits.release();
                  admissionPermits.release();
                }
              }));
      return true;
    } catch (RejectedExecutionException e) {
      admissionPermits.release();
      responses.fail(tooBusy());
      return false;
    }
  }

  public static Status tooBusy() {
    return Status.RESOURCE_EXHAUSTED.withDescription(
        "this node is handling too many requests; retry later, or use another node");
  }

  /// Converts an exception to the status for the client. Logs unexpected exceptions.
  public static Status status(Exception failure) {
    return switch (failure) {
      case StatusRuntimeException known -> known.getStatus();
      case StatusException known -> known.getStatus();
      case UnreadableKeysException e -> Status.FAILED_PRECONDITION.withDescription(e.getMessage());
      case InterruptedException _ -> {
        Thread.currentThread().interrupt();
        yield Status.UNAVAILABLE.withDescription("this node is shutting down");
      }
      default -> {
        LOG.error("unexpected failure while handling an admin request", failure);
        yield Status.INTERNAL.withDescription(
            "internal error on this node; see the node's log for details");
      }
    };
  }

  /// Lets a call wait until the cluster has reached a feature level. The leader raises the level
  /// shortly after the cluster is founded or its last node is upgraded.
  record FeatureLevelWait(Supplier<Settings> settings, NodeTable nodes) {
    /// The timeout for calls without a deadline, such as those from the HTTP API.
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    /// The wait ends this long before the call's deadline, so that the client receives the actual
    /// error instead of a timeout.
    private static final Duration REPLY_MARGIN = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /// Waits for the feature level until shortly before the current call's deadline. Returns at
    /// once if a live node is too old to support the level.
    ///
    /// @return whether the cluster has reached the level
    boolean await(int level) throws InterruptedException {
      var call = Context.current();
      var deadline = call.getDeadline();
      long timeoutNanos =
          deadline == null
              ? DEFAULT_TIMEOUT.toNanos()
              : deadline.timeRemaining(TimeUnit.NANOSECONDS) - REPLY_MARGIN.toNanos();
      long startNanos = System.nanoTime();
      while (settings.get().featureLevel() < level) {
        if (hasOlderNode(level)
            || call.isCancelled()
            || System.nanoTime() - startNanos >= timeoutNanos) {
          return false;
        }
        Thread.sleep(POLL_INTERVAL);
      }
      return true;
    }

    private boolean hasOlderNode(int level) {
      return settings.get().nodes().keySet().stream()
          .flatMap(node -> nodes.of(node).stream())
          .anyMatch(
              node -> node.alive() && FeatureLevel.of(node.metadata().getFeatureLevel()) < level);
    }
  }
}
