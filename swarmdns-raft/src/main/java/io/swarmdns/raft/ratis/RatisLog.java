package io.swarmdns.raft.ratis;

import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.LogUnavailableException;
import io.swarmdns.raft.log.LogUnavailableException.Reason;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.NotLeaderException;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.raft.log.SavedSnapshot;
import io.swarmdns.raft.log.WriteDelay;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftClientReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [ReplicatedLog] implementation based on Apache Ratis.
///
/// A node either creates a log as its only member, waits for a leader to add it as a member, or
/// reopens its existing log. The work is delegated to a [RatisSession], or to a [StandaloneSession]
/// on a standalone node. If the session stops, for example because the disk is full or an entry
/// cannot be applied, [#reopen] starts a new session. Thread-safe.
public final class RatisLog implements ReplicatedLog {
  private static final Logger LOG = LoggerFactory.getLogger(RatisLog.class);

  private final RatisLogOptions options;
  private final LogStateMachine machine;
  private final LogDirectory directory;
  private final LogEvents events;
  private final LeadershipTracker leadership;
  private volatile LogSession session;
  private volatile boolean closed;

  private RatisLog(RatisLogOptions options, LogStateMachine machine, StoredLog.StartMode mode)
      throws IOException {
    this.options = options;
    this.machine = machine;
    this.directory = new LogDirectory(options.directory(), options.group());
    if (mode != StoredLog.StartMode.EXISTING_LOG) {
      requireNoLog(directory);
    } else if (!directory.exists()) {
      throw new LogLostException(directory.log(), "it does not exist");
    }
    DurableFiles.createDirectories(directory.storage());
    this.events = new LogEvents(options.peerId());
    this.leadership = new LeadershipTracker(events);
    try {
      this.session = open(mode);
    } catch (IOException | RuntimeException e) {
      events.close();
      throw e;
    }
  }

  private static void requireNoLog(LogDirectory directory) throws IOException {
    if (directory.exists()) {
      throw new IOException(
          "a replicated log already exists in "
              + directory.log()
              + ": restart that log, or move it elsewhere");
    }
  }

  private LogSession open(StoredLog.StartMode mode) throws IOException {
    return options.isStandalone()
        ? StandaloneSession.open(options, machine, leadership)
        : RatisSession.open(options, machine, leadership, mode);
  }

  /// Atomically creates a log with this node as its only voter; open it with [#restart]. The
  /// directory must not contain a log.
  public static void create(RatisLogOptions options) throws IOException {
    requireNoLog(new LogDirectory(options.directory(), options.group()));
    NewLog.create(options);
  }

  /// Opens an empty log, and leaves this node waiting for a leader to add it as a member. The
  /// directory must not contain a log. Until the node is added, the status has no members and the
  /// state machine is not called. The replicated state then replaces any existing state.
  public static RatisLog join(RatisLogOptions options, LogStateMachine machine) throws IOException {
    return new RatisLog(options, machine, StoredLog.StartMode.EMPTY);
  }

  /// Like [#join], for a node that lost its log and has a new peer ID. The state machine keeps its
  /// state, and the entries that it already has are not applied again. The directory must not
  /// contain a log.
  public static RatisLog rejoin(RatisLogOptions options, LogStateMachine machine)
      throws IOException {
    return new RatisLog(options, machine, StoredLog.StartMode.STATE_ONLY);
  }

  /// Restores the state machine from the newest intact snapshot of a log that was moved aside.
  /// Corrupt snapshots are renamed; no other files are changed.
  ///
  /// @param aside the path that [#moveAside] returned
  /// @return the last index in the snapshot. Empty if no snapshot is usable, in which case the
  ///   state machine is unchanged or empty
  public static OptionalLong restoreAside(Path aside, LogStateMachine machine) throws IOException {
    for (var snapshot : SnapshotStore.verified(LogDirectory.snapshotsIn(aside))) {
      try (var in = snapshot.open()) {
        machine.restore(in, snapshot.index(), snapshot.term());
        return OptionalLong.of(snapshot.index());
      } catch (IOException | RuntimeException e) {
        LOG.warn("cannot restore snapshot {}: {}", snapshot.path(), ExceptionText.of(e));
      }
    }
    return OptionalLong.empty();
  }

  /// Opens this node's existing log.
  ///
  /// @throws LogLostException if the log is missing or cannot be repaired safely
  public static RatisLog restart(RatisLogOptions options, LogStateMachine machine)
      throws IOException {
    return new RatisLog(options, machine, StoredLog.StartMode.EXISTING_LOG);
  }

  /// Returns whether the directory contains a log. An existing log must be opened with [#restart].
  public static boolean exists(RatisLogOptions options) throws IOException {
    return new LogDirectory(options.directory(), options.group()).exists();
  }

  /// Returns the peer ID under which the log in a directory was last written. Empty if there is no
  /// log, or if the log was last written by an older version of SwarmDNS.
  public static Optional<String> peerId(Path directory, UUID group) throws IOException {
    var log = new LogDirectory(directory, group);
    return log.exists() ? HardState.read(log).map(HardState::peerId) : Optional.empty();
  }

  /// Moves an unusable log to another directory. Nothing is deleted. The log must not be open.
  ///
  /// @return the new location
  public static Path moveAside(RatisLogOptions options) throws IOException {
    return new LogDirectory(options.directory(), options.group()).moveAside();
  }

  /// Restarts a stopped log, with the same validation as [#restart]. Operations in flight fail.
  /// Does nothing while the disk is full.
  ///
  /// @throws LogLostException if the log cannot be repaired safely; the log then remains stopped
  public synchronized void reopen() throws IOException {
    if (closed) {
      throw new IOException(
          "cannot reopen the replicated log in " + directory.log() + ": it has been closed");
    }
    if (session.waitsForFreeSpace()) {
      return;
    }
    session.close();
    var mode =
        directory.exists() ? StoredLog.StartMode.EXISTING_LOG : StoredLog.StartMode.STATE_ONLY;
    session = open(mode);
    var health = session.health();
    events.publish(listener -> listener.healthChanged(health));
  }

  @Override
  public int entryBytesMax() {
    return RatisSettings.ENTRY_BYTES_MAX;
  }

  @Override
  public CompletableFuture<Long> propose(byte[] entry) {
    if (entry.length < 1 || entry.length > entryBytesMax()) {
      throw new IllegalArgumentException(
          "a log entry must have 1 to "
              + entryBytesMax()
              + " bytes, but this entry has "
              + entry.length);
    }
    return asLeader(session -> session.propose(entry));
  }

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange change) {
    return asLeader(session -> session.changeMembers(change));
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    return asLeader(session -> session.transferLeadership(peerId));
  }

  @Override
  public CompletableFuture<Void> broadcastCommit() {
    return asLeader(LogSession::broadcastCommit);
  }

  /// Runs a leader-only operation, or returns a failed future unless this node's role is
  /// [LogRole#LEADER].
  private <T> CompletableFuture<T> asLeader(Function<LogSession, CompletableFuture<T>> action) {
    if (options.access().isSuspended()) {
      return CompletableFuture.failedFuture(new NotLeaderException(Optional.empty()));
    }
    var now = session;
    return switch (closed ? LogRole.NONE : now.role()) {
      case LEADER -> action.apply(now);
      case NEW_LEADER ->
          CompletableFuture.failedFuture(
              new LogUnavailableException(
                  Reason.NOT_READY,
                  "this node has just become the leader and is still applying earlier entries"));
      case NONE ->
          CompletableFuture.failedFuture(
              now.health() instanceof LogHealth.DiskShortage disk
                  ? RatisErrors.diskFull(disk)
                  : new LogUnavailableException(
                      Reason.STOPPED,
                      "the replicated log is not running on this node: " + now.health().text()));
      case LISTENER, FOLLOWER, CANDIDATE ->
          CompletableFuture.failedFuture(new NotLeaderException(now.leader()));
    };
  }

  @Override
  public LogStatus status() {
    var status = session.status();
    return options.access().isSuspended() ? status.withoutLeader() : status;
  }

  @Override
  public Optional<String> leader() {
    return options.access().isSuspended() ? Optional.empty() : session.leader();
  }

  @Override
  public void subscribe(LogListener listener) {
    leadership.subscribe(listener);
  }

  @Override
  public Set<WriteDelay> writeDelays() {
    return session.writeDelays();
  }

  @Override
  public void requestSnapshot() {
    session.requestSnapshot();
  }

  @Override
  public List<TaskFailure> failures() {
    return session.failures();
  }

  @Override
  public Optional<SavedSnapshot> openSnapshot() throws IOException {
    return session.openSnapshot();
  }

  @Override
  public Optional<CommittedEntries> committedAfter(long index, long bytesMax) throws IOException {
    return session.committedAfter(index, bytesMax);
  }

  @Override
  public OptionalLong termAt(long index) {
    return session.termAt(index);
  }

  @Override
  public void updateAddress(String peerId, String host, int port) {
    session.updateAddress(peerId, host, port);
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    session.close();
    events.close();
  }

  /// Returns the log index in the reply to an append, or throws if the append failed.
  static long index(RaftClientReply reply) {
    return RatisErrors.requireSuccess(reply).getLogIndex();
  }

  /// Converts a nullable Ratis peer ID to a string.
  static Optional<String> name(@Nullable Object peerId) {
    return Optional.ofNullable(peerId).map(Object::toString);
  }
}
