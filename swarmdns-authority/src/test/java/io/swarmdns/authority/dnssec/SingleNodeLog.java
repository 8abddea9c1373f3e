package io.swarmdns.authority.dnssec;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.StubLog;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// A single-node log that applies each entry synchronously and stores no entries.
final class SingleNodeLog extends StubLog {
  private static final String PEER = "n1.1";
  private static final int ENTRY_BYTES_MAX = 1 << 20;

  private final LogStateMachine machine;
  private long index = -1;

  SingleNodeLog(LogStateMachine machine) {
    this.machine = machine;
    machine.clear();
  }

  @Override
  public CompletableFuture<Long> propose(byte[] entry) {
    machine.apply(1, ++index, entry);
    return CompletableFuture.completedFuture(index);
  }

  @Override
  public int entryBytesMax() {
    return ENTRY_BYTES_MAX;
  }

  @Override
  public LogStatus status() {
    return new LogStatus(
        LogRole.LEADER,
        Optional.of(PEER),
        OptionalLong.of(0),
        1,
        index,
        index,
        -1,
        Set.of(new LogMember(PEER, "127.0.0.1", 1, LogMember.Vote.VOTER)),
        Map.of(),
        new LogHealth.Ok());
  }

  @Override
  public void subscribe(LogListener listener) {
    listener.leadershipGained(1);
  }

  @Override
  public CompletableFuture<Void> broadcastCommit() {
    return CompletableFuture.completedFuture(null);
  }
}
