package io.swarmdns.authority.sim;

import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.sim.RaftEntry.Config;
import io.swarmdns.authority.sim.RaftPeer.RaftRole;
import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogMember.Vote;
import io.swarmdns.raft.log.LogOverloadedException;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.LogUnavailableException;
import io.swarmdns.raft.log.LogUnavailableException.Reason;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.MemberChangeRefusedException;
import io.swarmdns.raft.log.NotLeaderException;
import io.swarmdns.raft.log.OutcomeUnknownException;
import io.swarmdns.raft.log.ReplicatedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// A simulated [ReplicatedLog] that runs Raft over the simulated network and disk. Work that a real
/// log does on its own threads, such as applying entries and running callbacks, is scheduled as
/// separate events, so that other events can interleave with it. Not thread-safe.
final class SimLog implements ReplicatedLog {
  /// The maximum number of uncommitted proposals.
  private static final int IN_FLIGHT_MAX = 512;

  private static final int ENTRY_BYTES_MAX = 16 << 10;

  /// The maximum number of entries that are retained before a snapshot, for slightly lagging
  /// followers.
  private static final int ENTRIES_BEFORE_SNAPSHOT_MAX = 8;

  private static final long CHANGE_MICROS_MAX = 5_000_000;
  private static final int THREAD_DELAY_MICROS_MAX = 3_000;

  private final String id;
  private final SimProcess process;
  private final SimDisk disk;
  private final RaftStore store;
  private final RaftPeer raft;
  private final Executor callbacks;
  private final SimApplier applier;
  private final List<LogListener> listeners = new ArrayList<>();
  private final NavigableMap<Long, CompletableFuture<Long>> proposals = new TreeMap<>();
  private @Nullable PendingChange change;
  private @Nullable Transfer transfer;
  private final Map<Long, CompletableFuture<Void>> commitBroadcasts = new TreeMap<>();
  private LogHealth health = new LogHealth.Ok();
  private long readyTerm = -1;
  private Set<LogMember> reportedMembers = Set.of();

  private record PendingChange(CompletableFuture<Void> done, Set<LogMember> wanted) {}

  private record Transfer(String to, CompletableFuture<Void> done) {}

  private SimLog(
      String id,
      SimProcess process,
      SimNetwork network,
      SimDisk disk,
      LogStateMachine machine,
      int snapshotEvery,
      boolean existed) {
    this.id = id;
    this.process = process;
    this.disk = disk;
    store = new RaftStore(disk);
    callbacks = process.thread(THREAD_DELAY_MICROS_MAX);
    raft = new RaftPeer(id, process, network, store, new RaftEvents());
    applier =
        new SimApplier(
            process, store, machine, snapshotEvery, ENTRIES_BEFORE_SNAPSHOT_MAX, new Progress());
    applier.open(existed);
    reportedMembers = store.configAt(store.snapshotIndex()).members();
  }

  /// Creates the log of a cluster's first node.
  static SimLog create(
      LogMember self,
      SimProcess process,
      SimNetwork network,
      SimDisk disk,
      LogStateMachine machine,
      int snapshotEvery) {
    var first = new RaftStore(disk);
    first.append(new RaftEntry(0, 0, new Config(Set.of(self.with(Vote.VOTER)), Set.of())));
    disk.read();
    var log = new SimLog(self.peerId(), process, network, disk, machine, snapshotEvery, false);
    log.raft.start();
    return log;
  }

  /// Creates the empty log of a node that waits to be added as a member.
  static SimLog join(
      String id,
      SimProcess process,
      SimNetwork network,
      SimDisk disk,
      LogStateMachine machine,
      int snapshotEvery) {
    var log = new SimLog(id, process, network, disk, machine, snapshotEvery, false);
    log.raft.start();
    return log;
  }

  /// Opens the existing log on a node's disk.
  static SimLog open(
      String id,
      SimProcess process,
      SimNetwork network,
      SimDisk disk,
      LogStateMachine machine,
      int snapshotEvery) {
    var log = new SimLog(id, process, network, disk, machine, snapshotEvery, true);
    log.raft.start();
    return log;
  }

  /// Returns the name of the machine that a peer runs on.
  static String machineOf(String peerId) {
    return PeerIds.node(peerId);
  }

  void receive(RaftMessage message) {
    raft.receive(message);
    var leading = raft.leadership();
    if (leading != null && message instanceof RaftMessage.AppendReply) {
      completeBroadcasts(leading);
      handOverIfPossible(leading);
    }
  }

  private void completeBroadcasts(RaftLeaderState leading) {
    commitBroadcasts
        .entrySet()
        .removeIf(spread -> {
          boolean heard = leading.majorityAcked(spread.getKey());
          if (heard) {
            callbacks.execute(() -> spread.getValue().complete(null));
          }
          return heard;
        });
  }

  private void handOverIfPossible(RaftLeaderState leading) {
    var under = transfer;
    if (under != null && leading.matched(under.to()) >= store.lastIndex()) {
      leading.sendTimeoutNow(under.to());
    } else if (under == null
        && isLeader()
        && raft.vote().filter(Vote.WITNESS::equals).isPresent()) {
      String heir = leading.transferTarget(true);
      if (heir != null) {
        transferLeadership(heir).exceptionally(_ -> null);
      }
    }
  }

  private boolean isLeader() {
    return raft.role() == RaftRole.LEADER && readyTerm == raft.term();
  }

  private @Nullable RuntimeException rejection() {
    if (!health.isRunning()) {
      return new LogUnavailableException(Reason.STOPPED, "the log has stopped: " + health);
    }
    if (raft.role() != RaftRole.LEADER) {
      return new NotLeaderException(raft.leader());
    }
    if (!isLeader()) {
      return new LogUnavailableException(Reason.NOT_READY, "not everything is applied yet");
    }
    if (transfer != null) {
      return new LogUnavailableException(Reason.BUSY, "leadership is being handed over");
    }
    return null;
  }

  @Override
  public CompletableFuture<Long> propose(byte[] entry) {
    if (entry.length == 0 || entry.length > ENTRY_BYTES_MAX) {
      throw new IllegalArgumentException(
          "an entry of " + entry.length + " bytes; 1 to " + ENTRY_BYTES_MAX + " are allowed");
    }
    var rejection = rejection();
    if (rejection != null) {
      return CompletableFuture.failedFuture(rejection);
    }
    if (disk.isLow()) {
      return CompletableFuture.failedFuture(
          new LogUnavailableException(Reason.DISK_FULL, "the disk is nearly full"));
    }
    if (proposals.size() >= IN_FLIGHT_MAX) {
      return CompletableFuture.failedFuture(
          new LogOverloadedException(IN_FLIGHT_MAX + " entries are in flight"));
    }
    var done = new CompletableFuture<Long>();
    long index = raft.append(new RaftEntry.Data(entry.clone()));
    if (index < 0) {
      return CompletableFuture.failedFuture(
          new LogUnavailableException(Reason.STOPPED, "nothing can be written"));
    }
    proposals.put(index, done);
    return done;
  }

  @Override
  public int entryBytesMax() {
    return ENTRY_BYTES_MAX;
  }

  @Override
  public LogStatus status() {
    var leading = raft.leadership();
    return new LogStatus(
        role(),
        raft.leader(),
        raft.leaderSilentMillis(),
        raft.term(),
        raft.committed(),
        applier.applied(),
        store.snapshotIndex(),
        store.config().members(),
        leading == null ? Map.of() : leading.followers(),
        health());
  }

  private LogHealth health() {
    return health instanceof LogHealth.Ok && disk.isLow() ? new LogHealth.DiskLow(1, 2) : health;
  }

  private LogRole role() {
    if (!health.isRunning() || raft.vote().isEmpty()) {
      return LogRole.NONE;
    }
    return switch (raft.role()) {
      case LEADER -> isLeader() ? LogRole.LEADER : LogRole.NEW_LEADER;
      case CANDIDATE -> LogRole.CANDIDATE;
      case FOLLOWER ->
          raft.vote().filter(Vote.LISTENER::equals).isPresent()
              ? LogRole.LISTENER
              : LogRole.FOLLOWER;
    };
  }

  @Override
  public void subscribe(LogListener listener) {
    listeners.add(listener);
    if (isLeader()) {
      long term = raft.term();
      callbacks.execute(() -> listener.leadershipGained(term));
    }
  }

  private void notifyListeners(java.util.function.Consumer<LogListener> what) {
    for (var listener : listeners) {
      callbacks.execute(() -> what.accept(listener));
    }
  }

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange wanted) {
    var rejection = rejection();
    var leading = raft.leadership();
    if (rejection != null || leading == null) {
      return CompletableFuture.failedFuture(
          rejection == null ? new NotLeaderException(raft.leader()) : rejection);
    }
    if (change != null || !leading.isSettled()) {
      return CompletableFuture.failedFuture(
          new LogUnavailableException(Reason.BUSY, "another change of members is under way"));
    }
    Set<LogMember> before = store.config().members();
    Set<LogMember> after;
    try {
      after = wanted.apply(before, id);
    } catch (MemberChangeRefusedException e) {
      return CompletableFuture.failedFuture(e);
    }
    boolean votesMove = !RaftPeer.voters(before).equals(RaftPeer.voters(after));
    var pending = new PendingChange(new CompletableFuture<>(), after);
    change = pending;
    if (raft.append(new Config(after, votesMove ? before : Set.of())) < 0) {
      change = null;
      return CompletableFuture.failedFuture(
          new LogUnavailableException(Reason.STOPPED, "nothing can be written"));
    }
    return pending.done();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // transfers are compared by identity
  public CompletableFuture<Void> transferLeadership(String peerId) {
    var rejection = rejection();
    var leading = raft.leadership();
    if (rejection != null || leading == null) {
      return CompletableFuture.failedFuture(
          rejection == null ? new NotLeaderException(raft.leader()) : rejection);
    }
    if (!RaftPeer.voters(store.config().members()).contains(peerId) || peerId.equals(id)) {
      return CompletableFuture.failedFuture(
          new MemberChangeRefusedException(peerId + " is no other voter"));
    }
    var begun = new Transfer(peerId, new CompletableFuture<>());
    transfer = begun;
    leading.tick();
    process.after(
        CHANGE_MICROS_MAX,
        () -> {
          if (transfer == begun) {
            transfer = null;
            callbacks.execute(() ->
                begun
                    .done()
                    .completeExceptionally(
                        new LogUnavailableException(
                            Reason.TIMEOUT, peerId + " has not taken over")));
          }
        });
    return begun.done();
  }

  @Override
  public CompletableFuture<Void> broadcastCommit() {
    var leading = raft.leadership();
    if (!isLeader() || leading == null) {
      return CompletableFuture.failedFuture(new NotLeaderException(raft.leader()));
    }
    var done = new CompletableFuture<Void>();
    commitBroadcasts.put(leading.sendNow(), done);
    completeBroadcasts(leading);
    return done;
  }

  @Override
  public void requestSnapshot() {
    applier.requestSnapshot();
  }

  @Override
  public Optional<CommittedEntries> committedAfter(long index, long bytesMax) {
    if (index < store.base()) {
      return Optional.empty();
    }
    var entries = new ArrayList<CommittedEntries.Entry>();
    long bytes = 0;
    long last = index;
    while (last < Math.min(raft.committed(), store.lastIndex())) {
      if (store.at(last + 1) instanceof RaftEntry(var at, var term, RaftEntry.Data(var data))) {
        bytes += data.length;
        if (bytes > bytesMax && !entries.isEmpty()) {
          break;
        }
        entries.add(new CommittedEntries.Entry(term, at, data));
      }
      last++;
    }
    return Optional.of(new CommittedEntries(index, last, entries));
  }

  @Override
  public void close() {
    stop(new LogHealth.Stopped("closed"));
  }

  private void stop(LogHealth why) {
    if (health.isRunning()) {
      health = why;
      raft.stop();
      applier.close();
      failAll(new OutcomeUnknownException("the log has stopped", null));
      notifyListeners(listener -> listener.healthChanged(why));
    }
  }

  private void failAll(RuntimeException why) {
    List<CompletableFuture<?>> failed = new ArrayList<>(proposals.values());
    failed.addAll(commitBroadcasts.values());
    if (change != null) {
      failed.add(change.done());
    }
    if (transfer != null) {
      failed.add(transfer.done());
    }
    proposals.clear();
    commitBroadcasts.clear();
    change = null;
    transfer = null;
    failed.forEach(future -> callbacks.execute(() -> future.completeExceptionally(why)));
  }

  /// Continues or completes a membership change after its configuration entry has been committed.
  private void configCommitted(Config config) {
    var leading = raft.leadership();
    if (leading == null) {
      return;
    }
    if (config.isJoint() && config.equals(store.config())) {
      raft.append(new Config(config.members(), Set.of()));
      return;
    }
    var pending = change;
    if (pending != null && !config.isJoint() && config.members().equals(pending.wanted())) {
      change = null;
      callbacks.execute(() -> pending.done().complete(null));
    }
  }

  private final class RaftEvents implements RaftPeer.Listener {
    @Override
    public void committed(long index) {
      applier.commit(index);
    }

    @Override
    public void wonElection(long term) {
      var under = transfer;
      transfer = null;
      if (under != null) {
        callbacks.execute(() ->
            under
                .done()
                .completeExceptionally(new OutcomeUnknownException(id + " leads once more", null)));
      }
    }

    @Override
    public void lostLeadership(long term) {
      boolean told = readyTerm == term;
      readyTerm = -1;
      var handedOver = transfer;
      transfer = null;
      failAll(new OutcomeUnknownException("leadership was lost", null));
      transfer = handedOver;
      if (told) {
        notifyListeners(listener -> listener.leadershipLost(term));
      }
    }

    @Override
    public void leaderChanged(String leader) {
      var under = transfer;
      transfer = null;
      if (under != null) {
        callbacks.execute(() -> {
          if (leader.equals(under.to())) {
            under.done().complete(null);
          } else {
            under
                .done()
                .completeExceptionally(
                    new OutcomeUnknownException(leader + " leads instead", null));
          }
        });
      }
    }

    @Override
    public void installed(RaftStore.Snapshot snapshot) {
      applier.install(snapshot);
    }

    @Override
    public void removed() {
      stop(new LogHealth.Removed());
      disk.replace();
    }

    @Override
    public void diskFailed() {
      stop(new LogHealth.Stopped("nothing can be written to the disk"));
    }
  }

  private final class Progress implements SimApplier.Listener {
    @Override
    public void applied(long index) {
      var done = proposals.remove(index);
      if (done != null) {
        callbacks.execute(() -> done.complete(index));
      }
    }

    @Override
    public void began(long term) {
      if (raft.role() == RaftRole.LEADER && raft.term() == term) {
        // The previous leader may have left it joint.
        configCommitted(store.configAt(applier.applied()));
        readyTerm = term;
        notifyListeners(listener -> listener.leadershipGained(term));
      }
    }

    @Override
    public void configured(Config config) {
      var gone = new TreeSet<String>();
      reportedMembers.forEach(member -> gone.add(member.peerId()));
      config.members().forEach(member -> gone.remove(member.peerId()));
      store.config().members().forEach(member -> gone.remove(member.peerId()));
      if (!config.isJoint()) {
        reportedMembers = config.members();
        notifyListeners(listener -> listener.membersChanged(config.members()));
        if (raft.leadership() != null) {
          gone.forEach(peer -> raft.send(new RaftMessage.Removed(id, peer, raft.term())));
        }
      }
      configCommitted(config);
    }

    @Override
    public void failed(Throwable why) {
      stop(new LogHealth.Stopped("the state machine failed: " + why));
    }
  }

  /// Whether this peer has been removed from the log's members.
  boolean isRemoved() {
    return health instanceof LogHealth.Removed;
  }

  /// Whether this peer is the leader and has committed both the newest configuration and an entry
  /// of its own term.
  boolean isSettled() {
    var leading = raft.leadership();
    return leading != null && leading.isSettled();
  }

  /// Returns the reason why the log stopped; empty if it is running or was removed.
  Optional<String> stopReason() {
    return health instanceof LogHealth.Stopped(String reason)
        ? Optional.of(reason)
        : Optional.empty();
  }
}
