package io.swarmdns.bench.cluster;

import io.grpc.StatusException;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EditRequest;
import io.swarmdns.proto.Wait;
import java.util.concurrent.TimeUnit;

/// Sends an edit to a node once, without retrying.
public final class EditAttempt {
  private EditAttempt() {}

  /// Sends the edit and waits for its result.
  ///
  /// @param timeoutMillis the time after which the result is [AttemptResult.Unknown]
  public static AttemptResult send(BenchAdminClient node, EditRequest request, long timeoutMillis)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    var commit = Committed.getDefaultInstance();
    long committedNanos = -1;
    var stub = node.stub().withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    try {
      var call = stub.edit(request);
      for (EditProgress next = call.read(); next != null; next = call.read()) {
        switch (next.getProgressCase()) {
          case COMMITTED -> {
            committedNanos = System.nanoTime() - startNanos;
            commit = next.getCommitted();
            if (request.getWait() == Wait.COMMITTED) {
              call.cancel("known", null);
              return new AttemptResult.Done(commit, committedNanos, -1);
            }
          }
          case REFUSED -> {
            return new AttemptResult.Rejected(next.getRefused());
          }
          case UNKNOWN -> {
            return new AttemptResult.Unknown(next.getUnknown());
          }
          case LIVE -> {
            return next.getLive().getAllLive()
                ? new AttemptResult.Done(commit, committedNanos, System.nanoTime() - startNanos)
                : new AttemptResult.Unknown(
                    "the change is not served by all nodes: " + next.getLive());
          }
          case NODE, IMPORTING, TIMED_CHANGE, PROGRESS_NOT_SET -> {
            // intermediate progress; keep reading
          }
        }
      }
      return new AttemptResult.Unknown("the response stream ended without a result");
    } catch (StatusException e) {
      node.resetBackoff();
      return new AttemptResult.Unknown(e.getStatus().toString());
    }
  }
}
