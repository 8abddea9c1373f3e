package io.swarmdns.cluster.node;

import io.swarmdns.raft.log.FollowerProgress;
import io.swarmdns.raft.log.ForwardingLog;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.ReplicatedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// The idle log of the leader `n1.1`, which records leadership transfers.
public final class LeadingLog implements ForwardingLog {
  public final List<String> successors = new ArrayList<>();
  public String failedVoter = "";
  private final List<String> voters;

  public LeadingLog(List<String> voters) {
    this.voters = voters;
  }

  @Override
  public ReplicatedLog log() {
    throw new UnsupportedOperationException();
  }

  @Override
  public int entryBytesMax() {
    return 1 << 20;
  }

  @Override
  public void subscribe(LogListener listener) {
    listener.leadershipGained(1);
  }

  @Override
  public LogStatus status() {
    return new LogStatus(
        successors.isEmpty() ? LogRole.LEADER : LogRole.FOLLOWER,
        Optional.of("n1.1"),
        OptionalLong.of(0),
        1,
        9,
        9,
        -1,
        voters.stream()
            .map(id -> new LogMember(id, "127.0.0.1", 7000, LogMember.Vote.VOTER))
            .collect(Collectors.toSet()),
        voters.stream().skip(1).collect(Collectors.toMap(id -> id, this::progress)),
        new LogHealth.Ok());
  }

  private FollowerProgress progress(String peerId) {
    return new FollowerProgress(9, peerId.equals(failedVoter) ? 30_000 : 0);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    successors.add(peerId);
    return CompletableFuture.completedFuture(null);
  }
}
