package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogOverloadedException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Submits requests to the Ratis server in this process and translates its failures. Thread-safe.
final class RatisSubmitter {
  private static final Logger LOG = LoggerFactory.getLogger(RatisSubmitter.class);
  private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SNAPSHOT_RETRY = Duration.ofSeconds(2);

  private final RatisRequests requests;
  private final Proposals proposals;
  private final Supplier<RaftServer> server;
  private volatile long snapshotTriggerNanos;

  RatisSubmitter(RatisRequests requests, Proposals proposals, Supplier<RaftServer> server) {
    this.requests = requests;
    this.proposals = proposals;
    this.server = server;
  }

  /// Appends an entry to the log. The future completes with the entry's index once the entry is
  /// committed.
  CompletableFuture<Long> append(byte[] entry, RaftServer.@Nullable Division division) {
    Proposals.Proposal proposal;
    try {
      proposal = proposals.begin(entry.length);
    } catch (LogOverloadedException e) {
      return CompletableFuture.failedFuture(e);
    }
    try {
      // Call the division directly: the server would add a hand-off to another thread.
      var target =
          division instanceof RaftClientAsynchronousProtocol direct ? direct : server.get();
      var _ =
          target
              .submitClientRequestAsync(requests.append(proposal.callId, entry))
              .thenApply(RatisLog::index)
              .whenComplete((index, failure) -> {
                if (failure == null) {
                  proposals.committed(proposal, index);
                } else {
                  proposals.failed(proposal, RatisErrors.unwrap(failure), RatisErrors::translate);
                }
              });
    } catch (IOException | RuntimeException e) {
      proposals.failed(proposal, RatisErrors.unwrap(e), RatisErrors::translate);
    }
    return proposal.future;
  }

  CompletableFuture<Void> transferLeadership(String peerId, Duration timeout) {
    return async(() -> server.get().transferLeadershipAsync(requests.transfer(peerId, timeout)));
  }

  CompletableFuture<Void> stepDown(Duration timeout) {
    return async(() -> server.get().transferLeadershipAsync(requests.stepDown(timeout)));
  }

  /// Triggers a snapshot, and logs a failure.
  void requestSnapshot() {
    var _ =
        triggerSnapshot()
            .exceptionally(failure -> {
              LOG.warn("cannot take a snapshot of the replicated log: {}", failure.getMessage());
              return null;
            });
  }

  /// Triggers a pending snapshot again, at most once per [#SNAPSHOT_RETRY]. Ratis checks for
  /// snapshots only when it applies entries or receives a request. Without this retry, an idle log
  /// would never act on a request that arrived while no snapshot could be taken.
  void retrySnapshot() {
    if (System.nanoTime() - snapshotTriggerNanos > SNAPSHOT_RETRY.toNanos()) {
      var _ = triggerSnapshot();
    }
  }

  private CompletableFuture<Void> triggerSnapshot() {
    snapshotTriggerNanos = System.nanoTime();
    return async(() -> server.get().snapshotManagementAsync(requests.snapshot(SNAPSHOT_TIMEOUT)));
  }

  private interface Request {
    CompletableFuture<RaftClientReply> send() throws IOException;
  }

  /// Sends a request, and completes the future on a non-Ratis thread. Ratis holds its locks while
  /// completing a future, so a callback that called the log again would deadlock.
  private static CompletableFuture<Void> async(Request request) {
    try {
      return request
          .send()
          .<Void>handleAsync((reply, failure) -> {
            if (failure != null) {
              throw new CompletionException(failure);
            }
            RatisErrors.requireSuccess(reply);
            return null;
          })
          .exceptionallyCompose(
              failure -> CompletableFuture.failedFuture(RatisErrors.translate(failure)));
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(RatisErrors.translate(e));
    }
  }
}
