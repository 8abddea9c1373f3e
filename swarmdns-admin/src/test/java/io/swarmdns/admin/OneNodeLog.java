package io.swarmdns.admin;

import io.swarmdns.gossip.log.CommittedEntries;
import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.gossip.log.LogListener;
import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.LogRole;
import io.swarmdns.gossip.log.LogStateMachine;
import io.swarmdns.gossip.log.LogStatus;
import io.swarmdns.gossip.log.MemberChange;
import io.swarmdns.gossip.log.NotLeaderException;
import io.swarmdns.gossip.log.ReplicatedLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// An in-memory log for a single node, which commits and applies each entry immediately. Tests can
/// make the node lose its leadership.
public final class OneNodeLog implements ReplicatedLog {
  static final String PEER = "n1.1";
  private static final int ENTRY_BYTES_MAX = 1 << 20;

  private final LogStateMachine machine;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("log").factory());
  private volatile Set<LogMember> members =
      Set.of(new LogMember(PEER, "127.0.0.1", 3, LogMember.Vote.VOTER));
  private final List<CommittedEntries.Entry> entries = new CopyOnWriteArrayList<>();
  private volatile boolean leader = true;
  private volatile boolean remembersLeader;
  private volatile LogHealth health = new LogHealth.Ok();
  private volatile long index = -1;

  OneNodeLog(LogStateMachine machine) {
    this.machine = machine;
    machine.clear();
  }

  public void leader(boolean now) {
    leader = now;
  }

  /// Keeps reporting a leader that has gone silent, as a non-voting member does.
  void loseContact() {
    leader = false;
    remembersLeader = true;
  }

  void health(LogHealth now) {
    health = now;
  }

  public void members(LogMember... now) {
    members = new TreeSet<>(Set.of(now));
  }

  @Override
  public CompletableFuture<Long> propose(byte[] entry) {
    if (entry.length < 1 || entry.length > ENTRY_BYTES_MAX) {
      throw new IllegalArgumentException("invalid log entry size: " + entry.length + " bytes");
    }
    if (!leader) {
      return CompletableFuture.failedFuture(new NotLeaderException(Optional.empty()));
    }
    return CompletableFuture.supplyAsync(
        () -> {
          long at = entries.size();
          // The entry is stored first, because applying it acknowledges the edit to the client.
          entries.add(new CommittedEntries.Entry(1, at, entry));
          machine.apply(1, at, entry);
          index = at;
          return at;
        },
        thread);
  }

  @Override
  public int entryBytesMax() {
    return ENTRY_BYTES_MAX;
  }

  @Override
  public LogStatus status() {
    return new LogStatus(
        leader ? LogRole.LEADER : LogRole.FOLLOWER,
        leader || remembersLeader ? Optional.of(PEER) : Optional.empty(),
        leader ? OptionalLong.of(0) : OptionalLong.empty(),
        1,
        index,
        index,
        -1,
        members,
        Map.of(),
        health);
  }

  @Override
  public void subscribe(LogListener listener) {
    thread.execute(() -> listener.leadershipGained(1));
  }

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange change) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletableFuture<Void> broadcastCommit() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void requestSnapshot() {}

  @Override
  public Optional<CommittedEntries> committedAfter(long after, long bytesMax) {
    // A sublist of the live list would become invalid at the next commit.
    var all = List.copyOf(entries);
    var found = all.subList((int) after + 1, all.size());
    return Optional.of(new CommittedEntries(after, all.size() - 1, found));
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
