package io.swarmdns.raft.ratis;

import io.swarmdns.proto.IdleLog;
import io.swarmdns.raft.log.CommittedEntries;
import io.swarmdns.raft.log.EntryFailedException;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.MemberChange;
import io.swarmdns.raft.log.MemberChangeRefusedException;
import io.swarmdns.raft.log.SavedSnapshot;
import io.swarmdns.raft.log.WriteDelay;
import io.swarmdns.system.AdaptivePoller;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ApplySignal;
import org.apache.ratis.server.impl.ElectionTimer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One run of a Ratis server with this log's Raft group, from its start until it stops for any
/// reason.
final class RatisSession
    implements LogSession,
        RatisStateMachine.Observer,
        GroupAccess.LogView,
        SharedHeartbeats.Follower {
  private static final Logger LOG = LoggerFactory.getLogger(RatisSession.class);
  private static final AdaptivePoller.Intervals POLL_INTERVALS =
      new AdaptivePoller.Intervals(
          Duration.ofMillis(100), Duration.ofSeconds(2), Duration.ofSeconds(1));

  static {
    // By default, Ratis exits the JVM after some failures. Disable that, because this process
    // must keep answering queries.
    ExitUtils.disableSystemExit();
  }

  private final RatisLogOptions options;
  private final LogDirectory directory;
  private final LogStateMachine machine;
  private final LeadershipTracker leadership;
  private final RatisRequests requests;
  private final RatisSubmitter submitter;
  private final RaftConnections connections;
  private final LeaderMonitor leaderMonitor;
  private final MemberChanger memberChanger;
  private final Proposals proposals;
  private final FollowerQuorum quorum = new FollowerQuorum();
  private final LogWriteTracker writes = new LogWriteTracker();
  private final WriteMonitor writeMonitor;
  private final SnapshotStore snapshots;
  private final SnapshotScheduler snapshotScheduler;
  private final HardStateFile hardState;
  private final DiskSpaceCheck disk;

  /// Null if the disk is too full to start Ratis.
  private final @Nullable RatisEngine engine;

  private final ScheduledExecutorService timer;
  private final AdaptivePoller poller;
  private final TaskMonitor monitor = new TaskMonitor("log supervision");
  private final RatisStateMachine.Start start;
  private final String repairs;

  private volatile RaftServer.@Nullable Division division;
  private volatile LogHealth health;
  private volatile boolean closing;
  private volatile boolean wasMember;

  private boolean hasApplySignal;
  private boolean isEvictionDetached;
  private volatile @Nullable String lastLeader;
  private volatile @Nullable Members members;

  /// Caches the conversion, because each change and each periodic check reads the status.
  private record Members(RaftConfiguration configuration, Set<LogMember> all) {}

  /// Validates the log and starts Ratis on it. If the disk is too full, only replays the log, and
  /// returns a session that is already stopped.
  static RatisSession open(
      RatisLogOptions options,
      LogStateMachine machine,
      LeadershipTracker leadership,
      StoredLog.StartMode mode)
      throws IOException {
    var stored = StoredLog.inspect(options, mode);
    var session = new RatisSession(options, machine, leadership, stored);
    if (stored.diskFull().isPresent()) {
      session.connections.close();
      LogReplay.untilDefect(machine, stored.directory(), stored.snapshots(), stored.validation())
          .ifPresent(halted -> session.health = halted);
    } else {
      session.start(stored.validation().bytes());
    }
    return session;
  }

  private RatisSession(
      RatisLogOptions options,
      LogStateMachine machine,
      LeadershipTracker leadership,
      StoredLog stored)
      throws IOException {
    var found = stored.validation();
    var full = stored.diskFull();
    this.options = options;
    this.directory = stored.directory();
    this.machine = machine;
    this.leadership = leadership;
    this.snapshots = stored.snapshots();
    this.repairs = found.repairs();
    this.health = full.<LogHealth>map(disk -> disk).orElseGet(this::healthy);
    this.closing = full.isPresent();
    this.requests = new RatisRequests(options.peerId(), options.group());
    this.connections = new RaftConnections(options);
    this.leaderMonitor = new LeaderMonitor(options, connections, () -> division);
    this.memberChanger = new MemberChanger(options, requests, connections);
    this.proposals =
        new Proposals(options.bounds().entries(), options.bounds().bytes(), System::nanoTime);
    this.snapshotScheduler = new SnapshotScheduler(machine, snapshots, options.snapshots());
    this.hardState =
        new HardStateFile(directory, options.peerId(), found.lostTail(), () -> division);
    this.disk = new DiskSpaceCheck(directory.storage(), options.diskReserve(), System::nanoTime);
    this.start = stored.startOf(machine);
    this.submitter = new RatisSubmitter(requests, proposals, this::server);
    this.writeMonitor = new WriteMonitor(writes, quorum, proposals, submitter, options);
    this.engine =
        full.isPresent()
            ? null
            : new RatisEngine(options, newServer(new LostLogTail(found.lostTail())));
    this.timer =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name(options.peerId() + "-log-watch").factory());
    this.poller = new AdaptivePoller(timer, POLL_INTERVALS);
  }

  private RaftServer newServer(LostLogTail lostTail) throws IOException {
    var transport =
        new RaftTransport(
            options,
            connections,
            new GroupAccess(options, this),
            new ElectionGuard(
                lostTail,
                hardState,
                leaderMonitor,
                writeMonitor::isWithdrawn,
                options.mayLead(),
                () -> division),
            quorum,
            writeMonitor);
    try {
      return RaftServer.newBuilder()
          .setServerId(RatisPeers.id(options.peerId()))
          .setProperties(new RatisSettings(options).server(directory.storage()))
          .setParameters(transport.parameters())
          .setStateMachineRegistry(this::stateMachine)
          .build();
    } catch (IOException | RuntimeException e) {
      transport.close();
      throw e;
    }
  }

  private StateMachine stateMachine(RaftGroupId group) {
    if (!group.equals(requests.group())) {
      throw new IllegalArgumentException("this node has no replicated log for Raft group " + group);
    }
    return new RatisStateMachine(
        machine, snapshots, snapshotScheduler, proposals, writes, this, start);
  }

  private void start(long logBytes) throws IOException {
    try {
      engine().start(logBytes);
      var existing = engine().division();
      if (existing.isPresent()) {
        division = existing.get();
        ElectionTimer.skipIfSoleVoter(existing.get());
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    options.heartbeats().ifPresent(shared -> shared.register(requests.group(), this));
    leaderMonitor.start();
    poller.start(() -> monitor.run(this::poll));
  }

  private RatisEngine engine() {
    return Objects.requireNonNull(engine, "the Ratis server was not started");
  }

  private RaftServer server() {
    return engine().server;
  }

  /// Polls for the state changes that Ratis does not report through callbacks.
  private void poll() throws IOException {
    var current = division;
    if (current == null || closing) {
      return;
    }
    leadership.reconcile(current.getInfo().isLeader(), current.getInfo().getCurrentTerm());
    if (health.isRunning() && current.getInfo().getLifeCycleState().isClosingOrClosed()) {
      closed();
    }
    if (!health.isRunning() && !(health instanceof LogHealth.Removed)) {
      engine().shutdown(); // Let another node become the leader.
      return;
    }
    checkDisk();
    if (snapshotScheduler.isPending()) {
      submitter.retrySnapshot();
    }
    persistHardState(current);
    hasApplySignal = hasApplySignal || ApplySignal.install(current);
    if (!isEvictionDetached && current.getInfo().getLifeCycleState().isRunning()) {
      RatisThreads.detachCacheEviction(current.getRaftLog());
      isEvictionDetached = true;
    }
  }

  private void persistHardState(RaftServer.Division current) throws IOException {
    if (current.getInfo().getLifeCycleState().isRunning()) { // The log may not be open yet.
      hardState.synced(writes.lastSynced(current.getRaftLog()));
    }
  }

  private void checkDisk() {
    if (health.isRunning()) {
      var now = disk.check().<LogHealth>map(full -> full).orElseGet(this::healthy);
      if (!now.isRunning()) {
        stopped(now);
        return;
      }
      boolean changed = !now.getClass().equals(health.getClass());
      boolean freed =
          health instanceof LogHealth.DiskShortage && !(now instanceof LogHealth.DiskShortage);
      if (freed && role() == LogRole.CANDIDATE) {
        // If Ratis cannot write its term, it aborts the election and never starts another one. Stop
        // the log so that it can be reopened.
        failed("a leader election was aborted because the disk was full", null);
        return;
      }
      health = now;
      if (changed) {
        leadership.healthChanged(now);
      }
    }
  }

  @Override
  public boolean waitsForFreeSpace() {
    return closing
        && health instanceof LogHealth.DiskFull
        && DiskSpaceCheck.checkFull(directory.storage(), DiskSpaceCheck.OPEN_BYTES).isPresent();
  }

  private LogHealth healthy() {
    return repairs.isEmpty() ? new LogHealth.Ok() : new LogHealth.Repaired(repairs);
  }

  @Override
  public boolean acceptHeartbeat(IdleLog expected) {
    var current = division;
    return current != null
        && health.isRunning()
        && !options.access().isSuspended()
        && options.peerId().equals(expected.getFollower())
        && current.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING
        && current.getInfo().getCurrentTerm() == expected.getTerm()
        && leader().equals(Optional.of(expected.getLeader()))
        && current.getRaftLog().getLastCommittedIndex() == expected.getCommittedIndex()
        && ElectionTimer.restart(current);
  }

  @Override
  public LogHealth health() {
    return health;
  }

  @Override
  public LogRole role() {
    return RatisStatus.role(division, health);
  }

  @Override
  public Optional<String> leader() {
    var current = division;
    return current == null || health instanceof LogHealth.Halted
        ? Optional.empty()
        : RatisLog.name(current.getInfo().getLeaderId());
  }

  @Override
  public Optional<String> lastLeader() {
    return Optional.ofNullable(lastLeader);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Each change creates a new configuration.
  public Set<LogMember> members() {
    var current = division;
    if (current == null) {
      return Set.of();
    }
    var configuration = current.getRaftConf();
    var known = members;
    if (known == null || known.configuration != configuration) {
      known =
          new Members(
              configuration, Collections.unmodifiableSet(RatisPeers.members(configuration)));
      members = known;
    }
    return known.all;
  }

  @Override
  public LogStatus status() {
    var latest = snapshots.getLatestSnapshot();
    long snapshotIndex = latest == null ? -1 : latest.getIndex();
    if (health instanceof LogHealth.Halted) {
      // Ratis counts the skipped entries as applied.
      return RatisStatus.idle(machine.heldIndex(), snapshotIndex, health);
    }
    return RatisStatus.of(division, snapshotIndex, health, members())
        .orElseGet(() ->
            RatisStatus.idle(engine == null ? machine.heldIndex() : -1, snapshotIndex, health));
  }

  @Override
  public CompletableFuture<Long> propose(byte[] entry) {
    var low = disk.check();
    return low.isPresent()
        ? CompletableFuture.failedFuture(RatisErrors.diskFull(low.get()))
        : submitter.append(entry, division);
  }

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange change) {
    var current = division;
    return current == null
        ? CompletableFuture.failedFuture(RatisErrors.translate(null))
        : memberChanger.begin(server(), current, change);
  }

  @Override
  public CompletableFuture<Void> transferLeadership(String peerId) {
    var target =
        status().members().stream()
            .filter(member -> member.peerId().equals(peerId))
            .map(LogMember::vote)
            .findFirst();
    if (target.isEmpty() || target.get() != LogMember.Vote.VOTER) {
      return CompletableFuture.failedFuture(
          new MemberChangeRefusedException(
              "cannot transfer leadership to "
                  + peerId
                  + ": it is not a voter that is eligible to lead"));
    }
    return submitter.transferLeadership(peerId, options.timing().requestTimeout());
  }

  @Override
  public CompletableFuture<Void> broadcastCommit() {
    var current = division;
    return current == null
        ? CompletableFuture.failedFuture(RatisErrors.translate(null))
        : quorum.confirm(current, options.timing().requestTimeout());
  }

  @Override
  public Set<WriteDelay> writeDelays() {
    var current = division;
    return current != null && current.getInfo().getLifeCycleState().isRunning()
        ? writeMonitor.delays(current.getRaftLog())
        : Set.of();
  }

  @Override
  public Optional<SavedSnapshot> openSnapshot() throws IOException {
    return snapshots.openNewest();
  }

  @Override
  public Optional<CommittedEntries> committedAfter(long index, long bytesMax) throws IOException {
    var current = division;
    if (current == null || !health.isRunning()) {
      throw new IOException("the replicated log is not running on this node: " + health.text());
    }
    return CommittedLogReader.committedAfter(current, index, bytesMax);
  }

  @Override
  public OptionalLong termAt(long index) {
    return RatisStatus.termAt(division, index);
  }

  @Override
  public void updateAddress(String peerId, String host, int port) {
    connections.update(new LogMember(peerId, host, port, LogMember.Vote.VOTER));
  }

  @Override
  public void requestSnapshot() {
    if (!role().equals(LogRole.NONE)) {
      snapshotScheduler.request();
      submitter.requestSnapshot();
    }
  }

  @Override
  public List<TaskFailure> failures() {
    return Stream.of(monitor.failure(), leaderMonitor.failure(), snapshotScheduler.failure())
        .flatMap(Optional::stream)
        .toList();
  }

  @Override
  public void applied() {
    poller.markActive();
  }

  @Override
  public void leaderReady(long term) {
    leadership.gained(term);
  }

  @Override
  public void notLeader() {
    quorum.update();
    leadership.lost();
  }

  @Override
  public void leaderChanged(String peerId) {
    lastLeader = peerId;
    poller.markActive();
    leadership.leaderChanged();
  }

  @Override
  public void membersChanged(Set<LogMember> members) {
    leadership.membersChanged(members);
    boolean member = members.stream().anyMatch(other -> other.peerId().equals(options.peerId()));
    // Absence means removal only if this node was a member before, because a new member also
    // applies the configurations from before it was added.
    if (wasMember && !member) {
      stopped(new LogHealth.Removed());
    }
    wasMember |= member;
  }

  @Override
  public void failed(String reason, @Nullable Throwable cause) {
    if (health.isRunning()) { // Log only once: an unwritable log fails repeatedly.
      LOG.error("the replicated log of {} has stopped: {}", options.peerId(), reason, cause);
    }
    if (cause instanceof EntryFailedException defect) {
      stopped(defect.health());
    } else {
      stopped(
          new LogHealth.Stopped(cause == null ? reason : reason + ": " + ExceptionText.of(cause)));
    }
  }

  /// Called when Ratis closes the state machine: on shutdown, after this node's removal from the
  /// group, or after a failure.
  @Override
  public void closed() {
    if (closing || !health.isRunning()) {
      return;
    }
    if (engine().hasGroup()) {
      failed("Ratis closed the log unexpectedly", null);
    } else {
      removed();
    }
  }

  @Override
  public void joined() {
    try {
      division = engine().division().orElse(null);
      poller.markActive();
    } catch (IOException e) {
      failed("cannot join the Raft group", e);
    }
  }

  @Override
  public void removed() {
    division = null;
    stopped(new LogHealth.Removed());
  }

  private void stopped(LogHealth why) {
    synchronized (this) {
      boolean known = !health.isRunning() && !(why instanceof LogHealth.Removed);
      if (closing || known || health.equals(why)) {
        return;
      }
      health = why;
    }
    poller.markActive();
    leadership.lost();
    proposals.failAll("the replicated log has stopped on this node: " + why.text());
    leadership.healthChanged(why);
  }

  @Override
  public void close() {
    boolean wasRunning;
    synchronized (this) {
      if (closing) {
        return;
      }
      closing = true;
      wasRunning = health.isRunning();
      if (wasRunning) {
        health = new LogHealth.Stopped("the log was closed");
      }
    }
    timer.shutdownNow();
    leaderMonitor.close();
    options.heartbeats().ifPresent(shared -> shared.unregister(this));
    var current = division;
    try (hardState) {
      if (current != null && wasRunning) {
        persistHardState(current);
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("cannot update the hard state while closing the replicated log", e);
    }
    engine().close();
    leadership.lost();
    proposals.failAll("the replicated log was closed on this node");
  }
}
