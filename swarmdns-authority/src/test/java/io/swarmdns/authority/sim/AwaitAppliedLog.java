package io.swarmdns.authority.sim;

import io.swarmdns.gossip.log.ForwardingLog;
import io.swarmdns.gossip.log.LogStatus;
import io.swarmdns.gossip.log.ReplicatedLog;

/// A log for those who sleep until what is committed is applied: it tells them how far it is when
/// that is so, or when it takes too long.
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
