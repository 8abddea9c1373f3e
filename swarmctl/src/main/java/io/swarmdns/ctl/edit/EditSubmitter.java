package io.swarmdns.ctl.edit;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.swarmdns.ctl.connect.AdminCallFailure;
import io.swarmdns.ctl.connect.Backoff;
import io.swarmdns.ctl.connect.ClusterClient;
import io.swarmdns.ctl.connect.NodeClient;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.NodeLive;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TimedChangeInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Submits one edit. Tries each node in turn and repeats the round with exponential backoff until
/// the outcome is known or the timeout expires. Retries are safe because the cluster applies each
/// request ID at most once.
///
/// The timeout restarts whenever a node reports progress, so an upload can take as long as it
/// needs.
///
/// Each request carries a creation time from the client's clock, and the cluster rejects requests
/// that are too old. If the client's clock is wrong, this class recomputes the creation time from
/// the cluster's time and the real age of the request.
final class EditSubmitter {
  /// How long to wait for a message about an uncommitted edit before trying the next node.
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(8);

  /// How much longer than the requested wait this client waits for the contacted node to report
  /// which nodes serve the edit.
  private static final Duration LIVE_GRACE = Duration.ofSeconds(3);

  /// The longest time that a request can make a node wait for all live nodes to serve the edit. The
  /// protocol sets this limit.
  private static final Duration LIVE_WAIT_MAX = Duration.ofSeconds(60);

  private final ClusterClient cluster;
  private final EditCall call;
  private final Listener listener;
  private final long startNanos = System.nanoTime();
  private long createdMillis;
  private boolean clockCorrected;
  private final Backoff backoff;
  private @Nullable Committed committed;
  private boolean isOutcomeUnknown;
  private final List<AdminCallFailure> failures = new ArrayList<>();
  private boolean anyNodeReachable;

  /// The most recent rejection if its cause is temporary, such as a missing leader; otherwise null.
  private @Nullable Refused lastTransientRefusal;

  /// The number of nodes that rejected the edit in this round because their node role does not
  /// permit the edit.
  private int wrongNodes;

  private List<String> problems = new ArrayList<>();

  private EditSubmitter(ClusterClient cluster, EditCall call, Listener listener) {
    this.cluster = cluster;
    this.call = call;
    this.listener = listener;
    backoff = cluster.backoff();
    createdMillis = call.requestId().createdMillis();
  }

  /// Sends an edit and waits for its outcome.
  static SubmissionResult submit(ClusterClient cluster, EditCall call, Listener listener)
      throws InterruptedException {
    return new EditSubmitter(cluster, call, listener).run();
  }

  private SubmissionResult run() throws InterruptedException {
    while (true) {
      problems = new ArrayList<>();
      failures.clear();
      anyNodeReachable = false;
      wrongNodes = 0;
      for (NodeClient node : cluster.nodes()) {
        var outcome = attempt(node);
        if (outcome.isPresent()) {
          return outcome.get();
        }
      }
      addFailures();
      if (lastTransientRefusal != null
          && !isOutcomeUnknown
          && !backoff.hasTimeFor(Backoff.LEADER_SEARCH)) {
        // Report the definite rejection, because one more attempt could time out and leave the
        // outcome unknown.
        return new SubmissionResult.Rejected(lastTransientRefusal);
      }
      if (!backoff.hasTimeFor(Duration.ZERO) || !anyNodeReachable) {
        return finalResult();
      }
      listener.retrying(String.join("; ", problems));
      backoff.pause();
    }
  }

  /// Adds the failed calls of this round to its problems.
  private void addFailures() {
    var condensed = AdminCallFailure.condense(failures);
    problems.addAll(0, condensed.stream().map(AdminCallFailure::message).toList());
    for (var failure : condensed) {
      anyNodeReachable |=
          failure.kind() != AdminCallFailure.Kind.UNREACHABLE
              && failure.kind() != AdminCallFailure.Kind.WRONG_NODE;
    }
  }

  private SubmissionResult finalResult() {
    String why = String.join("; ", problems);
    if (committed != null) {
      return new SubmissionResult.LiveUnknown(committed, why);
    }
    return isOutcomeUnknown
        ? new SubmissionResult.Unknown(why)
        : new SubmissionResult.NotSent(problems);
  }

  /// Sends the edit to one node. Returns empty if the edit should be retried, on this node or
  /// another.
  private Optional<SubmissionResult> attempt(NodeClient node) throws InterruptedException {
    try {
      Duration liveWait = min(backoff.remaining(), LIVE_WAIT_MAX);
      var progress = call.send(node.admin(), createdMillis, liveWait);
      try {
        return readProgress(node, progress, liveWait);
      } finally {
        progress.cancel("outcome known", null);
      }
    } catch (StatusException e) {
      AdminCallFailure failure = node.classifyFailure(e);
      // A rejection by this node does not reveal whether an earlier attempt was applied.
      if (!failure.isRetryable() && !isOutcomeUnknown) {
        throw failure.toFailure();
      }
      isOutcomeUnknown |= failure.isOutcomeUnknown();
      if (failure.kind() == AdminCallFailure.Kind.WRONG_NODE) {
        wrongNodes++;
        if (wrongNodes == cluster.nodes().size() && !isOutcomeUnknown) {
          throw failure.toFailure();
        }
      }
      failures.add(failure);
    } catch (TimeoutException e) {
      isOutcomeUnknown = true;
      anyNodeReachable = true;
      problems.add(node.endpoint() + ": timed out waiting for a response");
    }
    return Optional.empty();
  }

  /// Reads progress messages until the outcome is known. If the stream ends after the commit
  /// message, the commit is the outcome.
  private Optional<SubmissionResult> readProgress(
      NodeClient node, BlockingClientCall<?, EditProgress> call, Duration liveWait)
      throws InterruptedException, StatusException, TimeoutException {
    Committed here = null;
    while (true) {
      Duration timeout =
          here == null ? min(backoff.remaining(), IDLE_TIMEOUT) : liveWait.plus(LIVE_GRACE);
      EditProgress message = call.read(Math.max(1, timeout.toMillis()), TimeUnit.MILLISECONDS);
      if (message == null) {
        return onStreamEnd(node, here);
      }
      switch (message.getProgressCase()) {
        case COMMITTED -> {
          here = message.getCommitted();
          onCommitted(here);
        }
        case REFUSED -> {
          return onRefused(node, message.getRefused());
        }
        case NODE -> listener.nodeStatus(message.getNode());
        case LIVE -> {
          return Optional.of(
              new SubmissionResult.Done(
                  here == null ? Committed.getDefaultInstance() : here,
                  Optional.of(message.getLive())));
        }
        case IMPORTING -> {
          backoff.renew();
          listener.importing(message.getImporting());
        }
        case TIMED_CHANGE -> listener.timedChange(message.getTimedChange());
        case UNKNOWN -> {
          isOutcomeUnknown = true;
          anyNodeReachable = true;
          problems.add(node.endpoint() + ": " + message.getUnknown());
          return Optional.empty();
        }
        case PROGRESS_NOT_SET -> {
          // a message type of a newer version; ignore it
        }
      }
    }
  }

  private void onCommitted(Committed here) {
    if (committed == null) {
      committed = here;
      listener.committed(here);
    }
  }

  private Optional<SubmissionResult> onStreamEnd(NodeClient node, @Nullable Committed here) {
    if (here != null) {
      return Optional.of(new SubmissionResult.Done(here, Optional.empty()));
    }
    isOutcomeUnknown = true;
    anyNodeReachable = true;
    problems.add(node.endpoint() + ": the response ended without reporting an outcome");
    return Optional.empty();
  }

  /// Whether the cause of a rejection is temporary, so that the edit should be retried.
  static boolean isTransient(Refused refused) {
    return switch (refused.getKind()) {
      case NO_LEADER, OVERLOADED, MOVING -> true;
      default -> false;
    };
  }

  /// Corrects the request's creation time if the cluster rejected a new request as too old or as
  /// dated in the future. A request with a user-specified ID is not corrected, because its real age
  /// is unknown.
  ///
  /// @return whether the time was corrected, so that the request should be retried
  private boolean correctClock(Refused refused) {
    if (refused.getKind() != Refused.Kind.EXPIRED || call.hasUserRequestId() || clockCorrected) {
      return false;
    }
    clockCorrected = true;
    long age = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    long right = refused.getNowMillis() - age;
    problems.add(
        "this machine's clock is "
            + Duration.ofMillis(Math.abs(right - createdMillis)).toSeconds()
            + " s "
            + (right > createdMillis ? "behind" : "ahead of")
            + " the cluster's clock");
    createdMillis = right;
    anyNodeReachable = true;
    return true;
  }

  private Optional<SubmissionResult> onRefused(NodeClient node, Refused refused) {
    if (correctClock(refused)) {
      return Optional.empty();
    }
    boolean passes = isTransient(refused);
    if (committed == null && (!passes || !backoff.hasTimeFor(Backoff.LEADER_SEARCH))) {
      // After an attempt with an unknown outcome, only a permanent rejection proves that the edit
      // was not applied.
      return Optional.of(
          passes && isOutcomeUnknown
              ? new SubmissionResult.Unknown(node.endpoint() + ": " + RefusalText.summary(refused))
              : new SubmissionResult.Rejected(refused));
    }
    anyNodeReachable = true;
    lastTransientRefusal = passes && committed == null ? refused : null;
    problems.add(node.endpoint() + ": " + RefusalText.summary(refused));
    return Optional.empty();
  }

  private static Duration min(Duration a, Duration b) {
    return a.compareTo(b) < 0 ? a : b;
  }

  /// Receives the progress events of an edit.
  interface Listener {
    void committed(Committed committed);

    void nodeStatus(NodeLive node);

    void importing(ImportProgress progress);

    void timedChange(TimedChangeInfo change);

    /// Reports that a round of attempts failed and the edit will be retried.
    void retrying(String why);
  }
}
