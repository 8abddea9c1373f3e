package io.swarmdns.authority.leader;

import io.swarmdns.raft.log.ReplicatedLog;

/// Makes the leader send its commit index to the followers immediately. All requests that arrive
/// while a broadcast is in flight are combined into one further broadcast. Thread-safe.
final class CommitBroadcaster {
  private final ReplicatedLog log;
  private boolean inFlight;
  private boolean requestedAgain;

  CommitBroadcaster(ReplicatedLog log) {
    this.log = log;
  }

  /// Requests a broadcast of the current commit index. If this node loses leadership first, the new
  /// leader sends the commit index instead.
  void request() {
    synchronized (this) {
      if (inFlight) {
        requestedAgain = true;
        return;
      }
      inFlight = true;
    }
    broadcast();
  }

  private void broadcast() {
    var _ =
        log.broadcastCommit()
            .whenComplete((_, _) -> {
              if (takeRequest()) {
                broadcast();
              }
            });
  }

  private synchronized boolean takeRequest() {
    inFlight = requestedAgain;
    requestedAgain = false;
    return inFlight;
  }
}
