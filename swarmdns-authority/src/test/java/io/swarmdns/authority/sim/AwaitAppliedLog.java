package io.swarmdns.authority.sim;

import io.swarmdns.raft.log.ForwardingLog;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.ReplicatedLog;

/// A log for callers that poll until all committed entries are applied. `status` waits in virtual
/// time until that is the case or a timeout expires, and then reports all entries as applied.
record AwaitAppliedLog(ReplicatedLog log, SimThreads threads) implements ForwardingLog {
  private static final long WAIT_MICROS_MAX = 5_000_000;

  @Override
  public LogStatus status() {
    long index = log.status().committedIndex();
    threads.await(WAIT_MICROS_MAX, () -> log.status().appliedIndex() >= index);
    var now = log.status();
    return new LogStatus(
        now.role(),
        now.leader(),
        now.leaderContactMillis(),
        now.term(),
        now.committedIndex(),
        Long.MAX_VALUE,
        now.snapshotIndex(),
        now.members(),
        now.followers(),
        now.health());
  }
}
