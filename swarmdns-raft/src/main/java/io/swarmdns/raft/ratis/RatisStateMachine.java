package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/// Adapts a [LogStateMachine] to Ratis, and forwards the Ratis state machine callbacks to an
/// [Observer].
final class RatisStateMachine extends BaseStateMachine {
  private final LogStateMachine machine;
  private final SnapshotStore store;
  private final SnapshotScheduler scheduler;
  private final Proposals proposals;
  private final LogWriteTracker writes;
  private final Observer observer;
  private final Start start;

  /// Whether the state machine must be cleared before the first entry is applied, because its
  /// content does not belong to this log. Clearing is deferred because a snapshot may arrive first
  /// and replace the state atomically.
  private boolean needsClear;

  /// The last index that the state machine had before this log was opened, or -1. Entries up to
  /// this index are not applied again.
  private long skipUpTo = -1;

  /// Whether applying entries has stopped, because the state has diverged from the log or an entry
  /// was only partly applied.
  private boolean abandoned;

  /// Whether a write to the log has failed, possibly because the disk is full.
  private volatile boolean failed;

  private volatile long configurationTerm;

  private volatile RaftServer.@Nullable Division division;

  /// Serializes calls to the state machine. Most come from the Ratis apply thread, and a few from
  /// other threads.
  private final Object lock = new Object();

  /// Receives events from Ratis. The methods are called on Ratis threads and must not block.
  interface Observer {
    /// Called when this node is the leader and has applied all entries of earlier terms.
    void leaderReady(long term);

    void notLeader();

    /// Called when the leader changes. The new leader may be this node.
    void leaderChanged(String peerId);

    void membersChanged(Set<LogMember> members);

    /// Called after each applied entry, including the internal entries of Ratis.
    void applied();

    /// Called after a fatal failure of the log.
    void failed(String reason, @Nullable Throwable cause);

    /// Called when Ratis has closed the log, either on request or on its own.
    void closed();

    /// Called when the local log has been closed because this node is no longer a member.
    void removed();
  }

  /// The positions of the state machine and the log before Ratis starts.
  ///
  /// @param heldIndex the last index that the state machine already has, or -1
  /// @param heldTerm the term of the entry at `heldIndex`, or -1 if unknown
  /// @param firstIndex the index of the log's first entry, or 0 if the log is empty
  record Start(long heldIndex, long heldTerm, long firstIndex) {}

  RatisStateMachine(
      LogStateMachine machine,
      SnapshotStore store,
      SnapshotScheduler scheduler,
      Proposals proposals,
      LogWriteTracker writes,
      Observer observer,
      Start start) {
    this.machine = machine;
    this.store = store;
    this.scheduler = scheduler;
    this.proposals = proposals;
    this.writes = writes;
    this.observer = observer;
    this.start = start;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    division = server.getDivision(group);
    // Ratis installs snapshots only if the state machine is in the RUNNING state.
    getLifeCycle()
        .startAndTransition(() -> load(start.heldIndex(), start.firstIndex()), IOException.class);
  }

  private void load(long heldIndex, long firstIndex) throws IOException {
    synchronized (lock) {
      loadNewest(heldIndex, firstIndex);
    }
  }

  private void loadNewest(long heldIndex, long firstIndex) throws IOException {
    for (var snapshot : store.scan()) {
      if (firstIndex > snapshot.index() + 1) {
        throw new IOException(
            "the log's entries start at index "
                + firstIndex
                + ", but its newest usable snapshot ends at index "
                + snapshot.index());
      }
      if (heldIndex >= snapshot.index() || restore(snapshot)) {
        skipUpTo = Math.max(heldIndex, -1);
        setLastAppliedTermIndex(TermIndex.valueOf(snapshot.term(), snapshot.index()));
        scheduler.loaded(snapshot.index());
        return;
      }
    }
    if (firstIndex > 0) {
      throw new IOException(
          "the log's entries start at index "
              + firstIndex
              + ", but there is no usable snapshot of the earlier entries");
    }
    needsClear = heldIndex < 0;
    skipUpTo = heldIndex;
    setLastAppliedTermIndex(TermIndex.INITIAL_VALUE);
  }

  private boolean restore(SnapshotFile snapshot) throws IOException {
    try (var in = snapshot.open()) {
      machine.restore(in, snapshot.index(), snapshot.term());
      return true;
    } catch (IOException | RuntimeException e) {
      store.discard(snapshot, ExceptionText.of(e));
      return false;
    }
  }

  /// Called after the last chunk of a snapshot, before Ratis replaces the older snapshots. Ratis
  /// never syncs the chunks.
  @Override
  public void pause() {
    try {
      store.syncReceived();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /// Keeps a copy of the log if the snapshot that starts with this chunk has another history.
  ///
  /// @return whether the log was copied
  boolean prepareReplacement(InputStream firstChunk) throws IOException {
    firstChunk.skipNBytes(SnapshotFile.HEADER_BYTES);
    boolean isDiverged = machine.prepareReplacement(firstChunk);
    if (isDiverged) {
      store.copyLogAside();
    }
    return isDiverged;
  }

  /// Called after Ratis has moved a received snapshot into place, before the snapshot is
  /// acknowledged.
  void finishInstallation() throws IOException {
    writes.snapshotInstalled();
    try {
      store.syncInstalled();
    } catch (IOException e) {
      installationFailed(e);
      throw e;
    }
  }

  /// Called if Ratis fails between [#pause] and [#reinitialize].
  void installationFailed(Exception cause) {
    failed = true;
    observer.failed("cannot install the snapshot received from the leader", cause);
  }

  /// Called after Ratis has replaced the local snapshots with a snapshot from the leader.
  @Override
  public void reinitialize() throws IOException {
    getLifeCycle().startAndTransition(this::loadInstalled, IOException.class);
  }

  private void loadInstalled() throws IOException {
    synchronized (lock) {
      loadNewestInstalled();
    }
  }

  private void loadNewestInstalled() throws IOException {
    var snapshots = store.scan();
    if (snapshots.isEmpty() || !restore(snapshots.getFirst())) {
      observer.failed("cannot restore the snapshot received from the leader", null);
      throw new IOException("cannot restore the snapshot received from the leader");
    }
    var snapshot = snapshots.getFirst();
    skipUpTo = -1;
    needsClear = false;
    setLastAppliedTermIndex(TermIndex.valueOf(snapshot.term(), snapshot.index()));
    scheduler.loaded(snapshot.index());
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return store;
  }

  /// Called by the apply thread every few entries, and when a snapshot is requested.
  @Override
  public long takeSnapshot() {
    synchronized (lock) {
      return abandoned || needsClear ? -1 : scheduler.poll(getLastAppliedTermIndex());
    }
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction) {
    proposals.appending(transaction.getClientRequest().getCallId());
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    var data = entry.getStateMachineLogEntry().getLogData();
    var at = TermIndex.valueOf(entry.getTerm(), entry.getIndex());
    synchronized (lock) {
      if (at.getIndex() > skipUpTo && !abandoned) {
        apply(at, data.toByteArray());
      }
      applied(at, data.size());
      return abandoned
          ? CompletableFuture.failedFuture(
              new IllegalStateException(
                  "the state machine has failed and no longer applies entries"))
          : CompletableFuture.completedFuture(Message.EMPTY);
    }
  }

  private void apply(TermIndex at, byte[] entry) {
    try {
      if (needsClear) {
        machine.clear();
        needsClear = false;
      }
      machine.apply(at.getTerm(), at.getIndex(), entry);
    } catch (RuntimeException e) {
      // Do not rethrow: Ratis would wait forever for this entry when it closes.
      abandoned = true;
      observer.failed("cannot apply log entry " + at.getIndex(), e);
    }
  }

  private void applied(TermIndex at, int bytes) {
    if (at.getIndex() == skipUpTo && start.heldTerm() >= 0 && at.getTerm() != start.heldTerm()) {
      // Log Matching (Raft §5.3): two logs are identical up to an index if and only if their
      // entries at that index have the same term.
      abandon("the stored state has diverged from the log at index " + at.getIndex());
    }
    updateLastAppliedTermIndex(at);
    observer.applied();
    if (!abandoned) {
      scheduler.applied(at, bytes);
    }
  }

  /// Clears the state machine, stops applying entries, and reports the failure.
  private void abandon(String why) {
    abandoned = true;
    machine.clear();
    observer.failed(why, null);
  }

  /// Called when an internal Ratis entry has been applied.
  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    synchronized (lock) {
      applied(TermIndex.valueOf(term, index), 0);
    }
  }

  @Override
  public void notifyConfigurationChanged(
      long term, long index, RaftConfigurationProto configuration) {
    configurationTerm = term;
    if (configuration.getOldPeersCount() > 0) {
      // This is a transitional joint configuration. The final configuration follows in a later
      // entry.
      return;
    }
    var members = RatisPeers.members(configuration);
    synchronized (lock) {
      machine.membersChanged(index, members);
    }
    observer.membersChanged(members);
  }

  /// Called right after the first entry of the leader's term, a configuration entry, has been
  /// applied.
  @Override
  public void notifyLeaderReady() {
    observer.leaderReady(configurationTerm);
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId here, RaftPeerId leader) {
    observer.leaderChanged(leader.toString());
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    observer.notLeader();
  }

  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
    failed = true;
    observer.failed("cannot write to the replicated log", cause);
  }

  @Override
  public void notifyGroupRemove() {
    observer.removed();
  }

  @Override
  public LogWriteTracker data() {
    return writes;
  }

  /// Called by the apply thread, after the last entry and before Ratis closes the log.
  @Override
  public void close() throws IOException {
    super.close();
    var closing = division;
    if (closing != null) {
      RatisThreads.stopCacheEviction(closing.getRaftLog());
    }
    synchronized (lock) {
      if (!abandoned && !needsClear && !failed) {
        scheduler.finish(getLastAppliedTermIndex());
      }
    }
    observer.closed();
  }
}
