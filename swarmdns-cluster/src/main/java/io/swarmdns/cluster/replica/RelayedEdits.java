package io.swarmdns.cluster.replica;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.raft.log.ReplicatedLog;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// The edits of a placement group that this node's clients have seen in relayed answers.
record RelayedEdits(GroupState state, LongSupplier lastIndex) {
  /// How long a stopping node waits for its own copy to apply the edits that its clients have
  /// already seen in relayed answers.
  private static final Duration SEEN_WAIT = Duration.ofSeconds(2);

  private static final long SEEN_POLL_MILLIS = 10;

  /// Waits briefly until this node has applied the edits that its clients have seen in relayed
  /// answers.
  void await(ReplicatedLog log) {
    long until = System.nanoTime() + SEEN_WAIT.toNanos();
    try {
      while (!areApplied() && log.status().hasLeaderContact() && System.nanoTime() - until < 0) {
        TimeUnit.MILLISECONDS.sleep(SEEN_POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean areApplied() {
    return state.position().index() >= lastIndex.getAsLong();
  }
}
