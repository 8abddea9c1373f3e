package io.swarmdns.cluster.replica;

import io.swarmdns.authority.edit.StallDetector;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.raft.log.ReplicatedLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Transfers the leadership of a placement group while its editor is stalled.
///
/// If there is no eligible successor, as with a sole voter, the node remains the leader: it would
/// only elect itself again, and exiting would also stop it from answering queries. The warning in
/// `status` then recommends a restart.
final class EditorMonitor {
  private final StallDetector detector;
  private final ReplicatedLog log;
  private final Supplier<String> self;
  private final Executor workers;
  private final AtomicBoolean transferring = new AtomicBoolean();

  /// @param self supplies this node's peer ID
  /// @param workers runs blocking tasks
  EditorMonitor(
      StallDetector detector, ReplicatedLog log, Supplier<String> self, Executor workers) {
    this.detector = detector;
    this.log = log;
    this.self = self;
    this.workers = workers;
  }

  /// Checks for a stall. One thread calls this about once a second.
  ///
  /// @param eligible tests whether the named node may become the leader
  void check(Predicate<String> eligible) {
    detector.check();
    if (isStalled() && log.status().isLeader() && transferring.compareAndSet(false, true)) {
      workers.execute(() -> transfer(eligible));
    }
  }

  boolean isStalled() {
    return detector.isStalled();
  }

  /// Tries the members in random order, so that two stalled nodes do not alternate forever.
  private void transfer(Predicate<String> eligible) {
    try {
      var members = new ArrayList<>(log.members());
      Collections.shuffle(members);
      for (var member : members) {
        LeadershipTransfer.attempt(
            log, self.get(), eligible.and(PeerIds.node(member.peerId())::equals));
      }
    } finally {
      transferring.set(false);
    }
  }
}
