package io.swarmdns.admin.rpc;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.swarmdns.authority.dnssec.keys.UnreadableKeysException;
import io.swarmdns.peer.channel.ResponseStream;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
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

  /// Runs the work and responds with its result.
  <T> void respond(ResponseStream<T> responses, Callable<T> work) {
    run(responses, () -> responses.complete(work.call()));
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
}
