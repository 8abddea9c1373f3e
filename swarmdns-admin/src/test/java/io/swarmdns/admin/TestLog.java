package io.swarmdns.admin;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.NotLeaderException;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.raft.log.WriteDelay;
import java.io.IOException;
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

/// One node's copy of an in-memory log, which commits each entry immediately. Tests can make the
/// node lose its leader, or pause the copy.
public final class TestLog implements ReplicatedLog {
  static final String PEER = "n1.1";
  private static final int ENTRY_BYTES_MAX = 1 << 20;

  private final LogStateMachine machine;
  private final String node;
  private final SharedEntries shared;
  private final List<LogListener> listeners = new CopyOnWriteArrayList<>();
  private boolean isPaused;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("log").factory());
  private volatile Set<LogMember> members =
      Set.of(new LogMember(PEER, "127.0.0.1", 3, LogMember.Vote.VOTER));

  private volatile boolean leader = true;
  private volatile boolean remembersLeader;
  volatile Set<WriteDelay> delays = Set.of();
  private volatile LogHealth health = new LogHealth.Ok();
  private volatile long index = -1;

  TestLog(String node, LogStateMachine machine, SharedEntries shared) {
    this.node = node;
    this.machine = machine;
    this.shared = shared;
    machine.clear();
  }

  /// Restores the snapshot, applies the later entries, and follows the leader from then on.
  synchronized void open() throws IOException {
    var snapshot = shared.snapshot;
    if (snapshot.isPresent()) {
      machine.restore(
          snapshot.get().bytes().newInput(), snapshot.get().index(), snapshot.get().term());
      index = snapshot.get().index();
    }
    shared.copies.add(this);
    applyEntries();
  }

  /// Replaces the snapshot of all copies with this node's state.
  public synchronized void takeSnapshot() throws IOException {
    try (var snapshot = machine.snapshot().orElseThrow();
        var out = ByteString.newOutput()) {
      snapshot.writeTo(out);
      shared.snapshot =
          Optional.of(new SharedEntries.Snapshot(shared.term, index, out.toByteString()));
    }
  }

  public synchronized void pause() {
    isPaused = true;
  }

  public synchronized void resume() {
    isPaused = false;
    applyEntries();
  }

  synchronized void applyEntries() {
    while (!isPaused && index + 1 < shared.entries.size()) {
      var entry = shared.entries.get((int) index + 1);
      machine.apply(entry.term(), entry.index(), entry.bytes());
      index++;
    }
  }

  private boolean leads() {
    return leader && shared.leader().equals(node);
  }

  void announceLeader() {
    for (var listener : listeners) {
      listener.leadershipLost(shared.term - 1);
      listener.leaderChanged();
      if (leads()) {
        listener.leadershipGained(shared.term);
      }
    }
  }

  public void leader(boolean now) {
    leader = now;
    announceLeader();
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
    if (!leads()) {
      return CompletableFuture.failedFuture(new NotLeaderException(Optional.empty()));
    }
    return CompletableFuture.supplyAsync(
        () -> {
          long at = shared.entries.size();
          shared.entries.add(new CommittedEntries.Entry(shared.term, at, entry));
          // The leader comes last, because applying the entry there acknowledges the edit.
          shared.copies.stream().filter(copy -> copy != this).forEach(TestLog::applyEntries);
          applyEntries();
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
        leads() ? LogRole.LEADER : LogRole.FOLLOWER,
        leader || remembersLeader ? Optional.of(PeerIds.of(shared.leader(), 1)) : Optional.empty(),
        leader ? OptionalLong.of(0) : OptionalLong.empty(),
        shared.term,
        index,
        index,
        -1,
        members,
        Map.of(),
        health);
  }

  @Override
  public void subscribe(LogListener listener) {
    listeners.add(listener);
    if (leads()) {
      listener.leadershipGained(shared.term);
    }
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
    var all = List.copyOf(shared.entries);
    var found = all.subList((int) after + 1, all.size());
    return Optional.of(new CommittedEntries(after, all.size() - 1, found));
  }

  @Override
  public void close() {
    shared.copies.remove(this);
    pause();
    thread.shutdown();
  }

  @Override
  public Set<WriteDelay> writeDelays() {
    return delays;
  }
}
