package io.swarmdns.authority.leader;

import io.swarmdns.gossip.log.ReplicatedLog;

/// Has the leader tell the others at once how far the log is committed, one question to them for
/// all edits that were committed while the one before was under way. Thread-safe.
final class CommitBroadcaster {
  private final ReplicatedLog log;
  private boolean inFlight;
  private boolean requestedAgain;

  CommitBroadcaster(ReplicatedLog log) {
    this.log = log;
  }

  /// What is committed now is told soon; when this node stops to lead meanwhile, its successor
  /// does.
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
