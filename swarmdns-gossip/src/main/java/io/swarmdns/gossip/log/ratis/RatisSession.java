package io.swarmdns.gossip.log.ratis;

import io.swarmdns.gossip.log.CommittedEntries;
import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.gossip.log.LogMember;
import io.swarmdns.gossip.log.LogRole;
import io.swarmdns.gossip.log.LogStateMachine;
import io.swarmdns.gossip.log.LogStatus;
import io.swarmdns.gossip.log.LogUnavailableException;
import io.swarmdns.gossip.log.LogUnavailableException.Reason;
import io.swarmdns.gossip.log.MemberChange;
import io.swarmdns.gossip.log.MemberChangeRefusedException;
import io.swarmdns.gossip.log.SavedSnapshot;
import io.swarmdns.system.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running Ratis server with our group in it, from its start until it stops for whatever reason.
final class RatisSession implements LogSession, RatisStateMachine.Observer, GroupAccess.Standing {
  private static final Logger LOG = LoggerFactory.getLogger(RatisSession.class);
  private static final Rounds.Pace PACE =
      new Rounds.Pace(Duration.ofMillis(100), Duration.ofSeconds(1), Duration.ofSeconds(1));
  private static final Duration SNAPSHOT_WAIT = Duration.ofSeconds(10);
  private static final Duration SNAPSHOT_AGAIN = Duration.ofSeconds(2);

  static {
    // Ratis ends the whole process when its port is taken. Our process has answers to give.
    ExitUtils.disableSystemExit();
  }

  private final RatisLogOptions options;
  private final LogDirectory directory;
  private final LogStateMachine machine;
  private final Leadership leadership;
  private final RatisSettings settings;
  private final RaftProperties properties;
  private volatile long snapshotAskedNanos;
  private final RatisRequests requests;
  private final PeerAddresses addresses = new PeerAddresses();
  private final MemberChanges memberChanges;
  private final Proposals proposals;
  private final SnapshotStore snapshots;
  private final SnapshotRhythm rhythm;
  private final PromisesFile promises;
  private final DiskGuard disk;

  /// None where the disk is too full for it.
  private final @Nullable Engine engine;

  private final ScheduledExecutorService watch;
  private final Rounds rounds;
  private final RatisStateMachine.Start start;
  private final String repairs;

  private volatile RaftServer.@Nullable Division division;
  private volatile LogHealth health;
  private volatile boolean closing;
  private volatile boolean wasMember;
  private boolean failing;
  private volatile @Nullable String lastLeader;

  /// What a session begins with.
  enum Beginning {
    /// Neither a log nor a state.
    NOTHING,
    /// No log, but perhaps a state of the log that is joined.
    STATE,
    /// A log.
    LOG
  }

  /// Examines the log and starts Ratis on it. Where the disk is too full for that the log is only
  /// read, and the session is one that has stopped.
  ///
  /// @param initial the group's members if it is created here; empty else
  /// @param beginning what there is
  static RatisSession open(
      RatisLogOptions options,
      LogStateMachine machine,
      List<LogMember> initial,
      Leadership leadership,
      Beginning beginning)
      throws IOException {
    boolean fresh = beginning != Beginning.LOG;
    var directory = new LogDirectory(options.directory(), options.group());
    var snapshots = new SnapshotStore(directory);
    Cleaning.deleteLeftovers(directory);
    var full =
        fresh
            ? Optional.<LogHealth.DiskShortage>empty()
            : DiskGuard.full(directory.storage(), DiskGuard.OPEN_BYTES);
    var found = LogExamination.Result.NONE;
    if (!fresh) {
      var examination = new LogExamination(directory, snapshots);
      found =
          full.isPresent()
              ? examination.examineToRead(options.peerId())
              : examination.examine(options.peerId());
    }
    var session =
        new RatisSession(
            options, directory, machine, leadership, snapshots, found, initial, beginning, full);
    if (full.isPresent()) {
      LogReplay.into(machine, directory, snapshots, found);
    } else {
      session.start(found.bytes());
    }
    return session;
  }

  private RatisSession(
      RatisLogOptions options,
      LogDirectory directory,
      LogStateMachine machine,
      Leadership leadership,
      SnapshotStore snapshots,
      LogExamination.Result found,
      List<LogMember> initial,
      Beginning beginning,
      Optional<LogHealth.DiskShortage> full)
      throws IOException {
    this.options = options;
    this.directory = directory;
    this.machine = machine;
    this.leadership = leadership;
    this.snapshots = snapshots;
    this.repairs = found.repairs();
    this.health = full.<LogHealth>map(disk -> disk).orElseGet(this::healthy);
    this.closing = full.isPresent();
    this.settings = new RatisSettings(options);
    this.properties = settings.server(directory.storage());
    this.requests = new RatisRequests(options.peerId(), options.group());
    this.memberChanges = new MemberChanges(options, settings, requests, addresses);
    this.proposals = new Proposals(options.bounds().entries(), options.bounds().bytes());
    this.rhythm = new SnapshotRhythm(machine, snapshots, options.snapshots());
    this.promises = new PromisesFile(directory, options.peerId(), found.lostEnd());
    this.disk = new DiskGuard(directory.storage(), options.diskReserve(), System::nanoTime);
    long held = beginning == Beginning.NOTHING ? -1 : machine.heldIndex();
    long reach =
        Math.max(
            found.lastIndex(),
            snapshots.scan().stream().findFirst().map(SnapshotFile::index).orElse(-1L));
    // What reaches further than the log is of another history. A log that is yet to come cannot be
    // compared here, but its terms will.
    boolean ours = held <= reach || beginning == Beginning.STATE;
    this.start =
        new RatisStateMachine.Start(
            ours ? held : -1, ours && held >= 0 ? machine.heldTerm() : -1, found.firstIndex());
    var builder =
        RaftServer.newBuilder()
            .setServerId(RatisPeers.id(options.peerId()))
            .setProperties(properties)
            .setParameters(
                settings.parameters(
                    new GroupAccess(options, this),
                    new Voting(new LostEnd(found.lostEnd()), promises, () -> division),
                    addresses))
            .setStateMachineRegistry(this::stateMachine);
    if (!initial.isEmpty()) {
      builder.setGroup(RatisPeers.group(options.group(), initial));
    }
    this.engine = full.isPresent() ? null : new Engine(options, builder.build());
    this.watch =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name(options.peerId() + "-log-watch").factory());
    this.rounds = new Rounds(watch, PACE);
  }

  private StateMachine stateMachine(RaftGroupId group) {
    if (!group.equals(requests.group())) {
      throw new IllegalArgumentException("this node keeps no log of group " + group);
    }
    settings.standingAgain(properties); // the server has read its own by now, the group has not
    return new RatisStateMachine(machine, snapshots, rhythm, proposals, this, start);
  }

  private void start(long logBytes) throws IOException {
    try {
      engine().start(logBytes);
      division = engine().division().orElse(null);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    rounds.start(this::look);
  }

  private Engine engine() {
    return Objects.requireNonNull(engine, "there is no engine");
  }

  private RaftServer server() {
    return engine().server;
  }

  /// Where entries are handed in. The server would wake a thread to hand them to the division, and
  /// wait for it.
  private RaftClientAsynchronousProtocol door() {
    return division instanceof RaftClientAsynchronousProtocol direct ? direct : server();
  }

  /// What is not told must be looked for.
  private void look() {
    try {
      if (division == null) {
        division = engine().division().orElse(null);
      }
      var here = division;
      if (here == null || closing) {
        rounds.happened(); // it may be added to the log at any time
        return;
      }
      leadership.reconcile(here.getInfo().isLeader(), here.getInfo().getCurrentTerm());
      if (health.isRunning() && here.getInfo().getLifeCycleState().isClosingOrClosed()) {
        closed();
      }
      if (health instanceof LogHealth.Stopped || health instanceof LogHealth.DiskFull) {
        engine().end(); // so that another node leads
        return;
      }
      lookAtDisk();
      lookForSnapshot();
      promise(here);
      failing = false;
    } catch (IOException | RuntimeException e) {
      if (!failing) { // ten times a second, perhaps
        LOG.warn("looking after the log failed", e);
      }
      failing = true;
    }
  }

  private void promise(RaftServer.Division here) throws IOException {
    if (here.getInfo().getLifeCycleState().isRunning()) { // else there may be no log yet
      var log = here.getRaftLog();
      promises.synced(log.getTermIndex(log.getFlushIndex()), here.getInfo().getCurrentTerm());
    }
  }

  private void lookAtDisk() {
    if (health.isRunning()) {
      var now = disk.check().<LogHealth>map(full -> full).orElseGet(this::healthy);
      if (!now.isRunning()) {
        stopped(now);
        return;
      }
      boolean changed = !now.getClass().equals(health.getClass());
      boolean freed = health instanceof LogHealth.DiskShortage && !(now instanceof LogHealth.DiskShortage);
      if (freed && role() == LogRole.CANDIDATE) {
        // Ratis ends an election for good when it cannot write its term, and begins none after it.
        failed("its election ended when the disk was full", null);
        return;
      }
      health = now;
      if (changed) {
        leadership.healthChanged(now);
      }
    }
  }

  @Override
  public boolean waitsForRoom() {
    return closing
        && health instanceof LogHealth.DiskFull
        && DiskGuard.full(directory.storage(), DiskGuard.OPEN_BYTES).isPresent();
  }

  private LogHealth healthy() {
    return repairs.isEmpty() ? new LogHealth.Ok() : new LogHealth.Repaired(repairs);
  }

  @Override
  public LogHealth health() {
    return health;
  }

  @Override
  public LogRole role() {
    var here = division;
    if (here == null
        || !health.isRunning()
        || here.getInfo().getLifeCycleState().isClosingOrClosed()) {
      return LogRole.NONE;
    }
    return switch (here.getInfo().getCurrentRole()) {
      case LEADER -> here.getInfo().isLeaderReady() ? LogRole.LEADER : LogRole.NEW_LEADER;
      case CANDIDATE -> LogRole.CANDIDATE;
      case FOLLOWER -> LogRole.FOLLOWER;
      case LISTENER -> LogRole.LISTENER;
      case null, default -> LogRole.NONE;
    };
  }

  @Override
  public Optional<String> leader() {
    var here = division;
    return here == null ? Optional.empty() : RatisLog.name(here.getInfo().getLeaderId());
  }

  @Override
  public Optional<String> lastLeader() {
    return Optional.ofNullable(lastLeader);
  }

  @Override
  public Set<LogMember> members() {
    var here = division;
    return here == null ? Set.of() : RatisPeers.members(here.getRaftConf());
  }

  @Override
  public LogStatus status() {
    var here = division;
    var latest = snapshots.getLatestSnapshot();
    long snapshotIndex = latest == null ? -1 : latest.getIndex();
    // A division has no role until it is started, and throws when it is asked for what it does.
    if (here != null && here.getInfo().getCurrentRole() != null) {
      try {
        return status(here, snapshotIndex);
      } catch (IllegalStateException e) {
        // Ratis makes a division known before it has opened its log and its state machine, and
        // throws as long as it has not.
      }
    }
    long applied = engine == null ? machine.heldIndex() : -1;
    return new LogStatus(
        LogRole.NONE,
        Optional.empty(),
        OptionalLong.empty(),
        0,
        applied,
        applied,
        snapshotIndex,
        Set.of(),
        Map.of(),
        health);
  }

  private LogStatus status(RaftServer.Division here, long snapshotIndex) {
    var info = here.getInfo();
    return new LogStatus(
        role(),
        leader(),
        RatisPeers.leaderSilentMillis(here),
        info.getCurrentTerm(),
        here.getRaftLog().getLastCommittedIndex(),
        info.getLastAppliedIndex(),
        snapshotIndex,
        RatisPeers.members(here.getRaftConf()),
        RatisPeers.followers(here),
        health);
  }

  /// What a node says that takes no entries for want of room.
  static LogUnavailableException noRoom(LogHealth.DiskShortage disk) {
    return new LogUnavailableException(
        Reason.DISK_FULL,
        "the disk of the log is nearly full: "
            + disk.freeBytes()
            + " bytes are free, "
            + disk.neededBytes()
            + " must be");
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // Its end completes the proposal's future.
  public CompletableFuture<Long> propose(byte[] entry) {
    var low = disk.check();
    if (low.isPresent()) {
      return CompletableFuture.failedFuture(noRoom(low.get()));
    }
    Proposals.Proposal proposal;
    try {
      proposal = proposals.begin(entry.length);
    } catch (io.swarmdns.gossip.log.LogOverloadedException e) {
      return CompletableFuture.failedFuture(e);
    }
    try {
      door()
          .submitClientRequestAsync(requests.append(proposal.callId, entry))
          .thenApply(RatisLog::index)
          .whenComplete((index, failure) -> {
            if (failure == null) {
              proposals.committed(proposal, index);
            } else {
              proposals.failed(proposal, Failures.unwrap(failure), Failures::translate);
            }
          });
    } catch (IOException | RuntimeException e) {
      proposals.failed(proposal, Failures.unwrap(e), Failures::translate);
    }
    return proposal.future;
  }

  @Override
  public CompletableFuture<Void> changeMembers(MemberChange change) {
    var here = division;
    return here == null
        ? CompletableFuture.failedFuture(Failures.translate(null))
        : memberChanges.begin(server(), here, change);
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
          new MemberChangeRefusedException(peerId + " cannot lead: it is no voter of the log"));
    }
    var wait = options.timing().requestTimeout();
    return async(() -> server().transferLeadershipAsync(requests.transfer(peerId, wait)));
  }

  @Override
  public CompletableFuture<Void> spreadCommit() {
    return async(() -> server().submitClientRequestAsync(requests.read()));
  }

  @Override
  public Optional<SavedSnapshot> openSnapshot() throws IOException {
    return snapshots.openNewest();
  }

  @Override
  public Optional<CommittedEntries> committedAfter(long index, long bytesMax) throws IOException {
    var here = division;
    if (here == null || !health.isRunning()) {
      throw new IOException("the log does not run on this node: " + health);
    }
    try {
      return LogReading.committedAfter(here.getRaftLog(), index, bytesMax);
    } catch (IllegalStateException e) {
      throw new IOException("the log is being opened, or closed", e);
    }
  }

  @Override
  public OptionalLong termAt(long index) {
    var here = division;
    try {
      var entry = here == null ? null : here.getRaftLog().getTermIndex(index);
      return entry == null ? OptionalLong.empty() : OptionalLong.of(entry.getTerm());
    } catch (IllegalStateException e) {
      return OptionalLong.empty(); // the log is being opened or closed
    }
  }

  @Override
  public void locate(String peerId, String host, int port) {
    addresses.locate(peerId, host, port);
  }

  @Override
  public void takeSnapshotSoon() {
    if (!role().equals(LogRole.NONE)) {
      rhythm.ask();
      var _ =
          askForSnapshot()
              .exceptionally(failure -> {
                LOG.warn("no snapshot was taken: {}", failure.getMessage());
                return null;
              });
    }
  }

  /// The engine looks for snapshots only when it applies entries, or is asked. What was asked for
  /// while another one was written, or while none could be taken, is asked for again.
  private void lookForSnapshot() {
    if (rhythm.isOwed() && System.nanoTime() - snapshotAskedNanos > SNAPSHOT_AGAIN.toNanos()) {
      var _ = askForSnapshot();
    }
  }

  private CompletableFuture<Void> askForSnapshot() {
    snapshotAskedNanos = System.nanoTime();
    return async(() -> server().snapshotManagementAsync(requests.snapshot(SNAPSHOT_WAIT)));
  }

  private interface Request {
    CompletableFuture<org.apache.ratis.protocol.RaftClientReply> send() throws IOException;
  }

  /// Completes from a thread that is none of Ratis': those hold its locks when they tell, and
  /// whoever asked the log again from there would wait for another of them for ever.
  private static CompletableFuture<Void> async(Request request) {
    try {
      return request
          .send()
          .<Void>handleAsync((reply, failure) -> {
            if (failure != null) {
              throw new CompletionException(failure);
            }
            Failures.success(reply);
            return null;
          })
          .exceptionallyCompose(
              failure -> CompletableFuture.failedFuture(Failures.translate(failure)));
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(Failures.translate(e));
    }
  }

  @Override
  public void applied() {
    rounds.happened();
  }

  @Override
  public void leaderReady(long term) {
    leadership.gained(term);
  }

  @Override
  public void notLeader() {
    leadership.lost();
  }

  @Override
  public void leaderHeard(String peerId) {
    lastLeader = peerId;
    rounds.happened();
    leadership.leaderChanged();
  }

  @Override
  public void membersChanged(Set<LogMember> members) {
    leadership.membersChanged(members);
    boolean member = members.stream().anyMatch(other -> other.peerId().equals(options.peerId()));
    // A new member applies the log from before it was added, too.
    if (wasMember && !member) {
      stopped(new LogHealth.Removed());
    }
    wasMember |= member;
  }

  @Override
  public void failed(String reason, @Nullable Throwable cause) {
    if (health.isRunning()) { // else it is known: a log that cannot be written fails again and again
      LOG.error("the log of {} has stopped: {}", options.peerId(), reason, cause);
    }
    stopped(new LogHealth.Stopped(cause == null ? reason : reason + ": " + cause.getMessage()));
  }

  /// The engine's state machine was closed: by us, because the group was removed here, or after a
  /// failure.
  @Override
  public void closed() {
    if (closing || !health.isRunning()) {
      return;
    }
    if (engine().serves()) {
      failed("its engine has closed it", null);
    } else {
      removed();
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
    rounds.happened();
    leadership.lost();
    proposals.failAll("the log has stopped on this node: " + why);
    leadership.healthChanged(why);
  }

  @Override
  public void close() {
    synchronized (this) {
      if (closing) {
        return;
      }
      closing = true;
      if (health.isRunning()) {
        health = new LogHealth.Stopped("it was closed");
      }
    }
    watch.shutdownNow();
    var here = division;
    try (promises) {
      if (here != null && health.isRunning()) {
        promise(here);
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("what the log promises is older than it could be", e);
    }
    engine().close();
    leadership.lost();
    proposals.failAll("the log was closed on this node");
  }
}
