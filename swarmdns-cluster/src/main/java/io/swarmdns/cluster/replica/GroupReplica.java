package io.swarmdns.cluster.replica;

import io.swarmdns.authority.edit.ChangesetParser;
import io.swarmdns.authority.edit.EditPreview;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.edit.StallDetector;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.leader.PeerGroupDispatcher;
import io.swarmdns.authority.leader.PeerService;
import io.swarmdns.authority.leader.ProgressExchange;
import io.swarmdns.authority.leader.Uploader;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.memory.MemoryAdmission;
import io.swarmdns.authority.memory.MemoryMonitor;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.authority.placement.MembershipReconciler;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.cluster.storage.LogOpener;
import io.swarmdns.cluster.storage.LogSupervisor;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.BranchPoint;
import io.swarmdns.proto.CheckReplicaReply;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.raft.log.LogStatus;
import io.swarmdns.raft.log.ReplaceableLog;
import io.swarmdns.raft.log.ReplicatedLog;
import io.swarmdns.raft.ratis.RatisLog;
import io.swarmdns.routing.relay.PeerRoutes;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// This node's replica of a placement group: the replicated state, the local copy of the log, and
/// the components that submit edits to the log.
///
/// The thread that starts the node calls the life cycle methods in order. The constructor creates
/// an empty replica, [#open] loads the state from disk, [#join] creates the components that
/// communicate with other nodes, [#start] begins background supervision, and [#close] ends it. All
/// other methods are thread-safe.
public final class GroupReplica implements AutoCloseable {

  /// The directory, next to the log, for zone data that is too large for the heap while it is
  /// written to or read from the log.
  private static final String UPLOADS = "uploads";

  /// The file, next to the log, for IXFR history that is older than the history in snapshots.
  private static final String EARLIER_STEPS = "earlier-steps";

  private static final Duration REPLAY_POLL_INTERVAL = Duration.ofMillis(5);

  private final int number;
  private final ZoneStore store;
  private final SharedContext shared;
  private final Supplier<Settings> settings;
  private final ProposedVersions own;
  private final GroupState state;
  private final RelayedEdits relayedEdits;
  private final ChangesetParser parser;
  private final SnapshotConflicts snapshotConflicts;
  private final ProgressTracker board = new ProgressTracker();
  private final LeaderConflicts leaderConflicts = new LeaderConflicts(System::nanoTime);
  private final CatchUpTracker catchUp = new CatchUpTracker(System::nanoTime);
  private final CatchUpTarget catchUpTarget = new CatchUpTarget(System::nanoTime);

  private final ExecutorService editorExecutor;

  /// Sends edits to the leader and, on the leader, sends the replies. Messages that are queued
  /// while the thread is busy are sent as one batch.
  private final ExecutorService senderExecutor;

  private volatile @Nullable Opened opened;
  private volatile @Nullable Joined joined;
  private volatile @Nullable Started started;

  private volatile boolean hasCaughtUp;

  /// Whether the zones differ from the leader's zones and must be fetched again.
  private volatile boolean hasDiverged;

  /// Reconciles the log's members. Replaced whenever this node gets a new peer ID.
  private volatile @Nullable MembershipReconciler reconciler;

  /// The components that exist after [#open].
  ///
  /// @param initialLog the log that was opened first
  private record Opened(LogOpener opener, RatisLog initialLog, ResyncMarker resyncMarker) {}

  /// The components that exist after [#join].
  ///
  /// @param log delegates to this node's current copy of the replicated log
  private record Joined(
      Opened opened,
      ReplaceableLog log,
      Editor editor,
      EditorMonitor monitor,
      ProgressExchange progress,
      PeerService service,
      LeaderClient leader) {}

  /// The components that exist after [#start].
  private record Started(
      Peers peers,
      LogSupervisor supervisor,
      DiskRollbackDetector rollbackDetector,
      DivergenceMonitor divergence,
      PeerMonitor peerMonitor) {}

  /// The resources that all groups of a node share.
  ///
  /// @param name the node's name
  /// @param timer schedules delayed tasks, which must not block
  /// @param workers runs blocking tasks
  /// @param onProgress runs when any node reports that it has applied an edit
  /// @param lastSeenEdit returns the index of a group's newest edit that this node's clients have
  ///   seen on other nodes, or -1 if unknown
  public record SharedContext(
      String name,
      NodeClock clock,
      SecureRandom random,
      ScheduledExecutorService timer,
      ExecutorService workers,
      Runnable onProgress,
      IntToLongFunction lastSeenEdit,
      PeerRoutes routes,
      RecoveryFile recoveries) {}

  /// @param store the group's zones, which no other component may change
  /// @param settings supplies the cluster's settings, which are stored in group 0
  GroupReplica(int number, ZoneStore store, Supplier<Settings> settings, SharedContext shared) {
    this.number = number;
    this.store = store;
    this.settings = settings;
    this.shared = shared;
    own = new ProposedVersions(store);
    state = new GroupState(store, own);
    state.setClusterSettings(settings);
    relayedEdits = new RelayedEdits(state, () -> shared.lastSeenEdit().applyAsLong(number));
    snapshotConflicts = new SnapshotConflicts(state);
    state.setReplacementCheck(snapshotConflicts);
    parser =
        new ChangesetParser(
            new ZoneTextLoader(store.hasher(), shared.clock()),
            state::precedingSerial,
            store::serialAfter);

    editorExecutor = singleThreadExecutor("swarm-editor-");
    senderExecutor = singleThreadExecutor("swarm-sender-");
    board.subscribe(shared.onProgress());
  }

  /// Creates an executor and starts its thread immediately. Otherwise the thread would inherit the
  /// priority of the thread that submits the first edit.
  private ExecutorService singleThreadExecutor(String name) {
    var thread =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name(name + number).daemon().factory());
    thread.execute(() -> {});
    return thread;
  }

  /// Returns the group's replicated state.
  public GroupState state() {
    return state;
  }

  /// Returns the tracker of the progress that each node has reported.
  public ProgressTracker board() {
    return board;
  }

  /// Loads the group's state from disk. Group 0 is replayed completely; the other groups continue
  /// their replay in the background.
  ///
  /// @throws IOException if the log cannot be opened; the message includes advice for the operator
  void open(LogOpener opener) throws IOException {
    state.setUploadDirectory(opener.directory().resolveSibling(UPLOADS));
    state.setIxfrJournalFile(opener.directory().resolveSibling(EARLIER_STEPS));
    opener.suspendWhile(() -> isSuspended(opener));
    opener.voteOnlyFor(this::mayLead);
    var log = opener.open();
    var marker = new ResyncMarker(opener.directory());
    catchUp.onLogOpened(log.status(), marker.isSet());
    opened = new Opened(opener, log, marker);
    if (number == 0) {
      awaitReplay();
    }
  }

  /// A node below the floor has stopped applying the log, and would lead with outdated settings. At
  /// the current level, all nodes are known to be upgraded.
  private boolean mayLead(String peerId) {
    var now = started;
    return settings.get().featureLevel() >= FeatureLevel.CURRENT
        || (now != null && now.peers.reachesFloor(PeerIds.node(peerId)));
  }

  /// Waits until the entries that the log on disk records as committed have been applied, or until
  /// the log has stopped. The node must not handle requests before then, because the settings may
  /// still contain keys, grants and certificates that a later entry revokes.
  private void awaitReplay() throws InterruptedIOException {
    long target = status().committedIndex();
    try {
      while (isApplyingUpTo(target)) {
        Thread.sleep(REPLAY_POLL_INTERVAL);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while replaying the replicated log");
    }
  }

  private boolean isApplyingUpTo(long index) {
    var status = status();
    // A log that is closing no longer reports a commit index beyond the applied index.
    return status.health().isRunning()
        && status.appliedIndex() < Math.min(index, status.committedIndex());
  }

  /// Creates the components that communicate with the other nodes.
  ///
  /// @param nodes returns the gRPC stub for the named node, or empty while the node's address is
  ///   unknown
  /// @param authority supplies the cluster's CA, or empty if this node has no issuing key
  void join(
      Function<String, Optional<PeerGrpc.PeerStub>> nodes,
      Supplier<Optional<ClusterCa>> authority) {
    Function<String, Optional<PeerGrpc.PeerStub>> stubs =
        node -> nodes.apply(node).map(stub -> PeerGroupDispatcher.forGroup(number, stub));
    var open = opened();
    var log = new ReplaceableLog(open.initialLog);
    var editor =
        new Editor(
            state,
            own,
            log,
            editorExecutor,
            shared.clock(),
            shared.random()::nextLong,
            () -> settings.get().featureLevel());
    var progress = new ProgressExchange(shared.name(), log, state, board, stubs);
    var memory = new MemoryAdmission(MemoryMonitor.INSTANCE, progress::memoryReports);
    var uploader = new Uploader(editor, parser, state, store.hasher(), shared.workers(), memory);
    var service =
        new PeerService(editor, uploader, log, progress, settings, authority, senderExecutor);
    var leader =
        new LeaderClient(
            shared.name(), log, service, uploader, stubs, shared.timer(), senderExecutor);
    var ownCopy =
        new OwnCopyWaits(
            state, index -> shared.routes().acknowledged(number, index), shared.workers());
    leader.setFeatureLevel(() -> settings.get().featureLevel());
    leader.setLocalServing(ownCopy::whenServed);
    var monitor =
        new EditorMonitor(
            new StallDetector(editor, System::nanoTime), log, this::peerId, shared.workers());
    joined = new Joined(open, log, editor, monitor, progress, service, leader);
  }

  private boolean isSuspended(LogOpener opener) {
    return shared.recoveries().suspends(opener.location(), opener.peerId())
        || leaderConflicts.isWithdrawn();
  }

  /// Returns whether this node rejects all changes, because the cluster was recovered without it.
  public boolean isFenced() {
    return shared.recoveries().state().hasFence();
  }

  public LeaderConflicts leaderConflicts() {
    return leaderConflicts;
  }

  private Opened opened() {
    return Objects.requireNonNull(opened, "the placement group is not open");
  }

  private Joined joined() {
    var now = joined;
    if (now == null) {
      throw new IllegalStateException("this placement group is still starting on this node");
    }
    return now;
  }

  /// Returns the replicated log. The returned object remains valid when the local copy is replaced.
  public ReplicatedLog log() {
    return joined().log;
  }

  /// Returns the editor, which accepts edits while this node is the leader.
  public Editor editor() {
    return joined().editor;
  }

  /// Returns the service that handles calls from other nodes.
  PeerService service() {
    return joined().service;
  }

  /// Returns the client that submits edits to the group's leader.
  public LeaderClient leader() {
    return joined().leader;
  }

  /// Returns the components of the group that the admin and DNS services need.
  GroupContext context(LiveWaits waits) {
    var preview = new EditPreview(parser, state, store, log());
    return new GroupContext(
        number,
        store,
        state,
        log(),
        leader(),
        waits,
        board,
        preview,
        joined().monitor::isStalled,
        () -> Optional.ofNullable(started).flatMap(now -> now.peerMonitor.comparison().leader()),
        () ->
            Optional.ofNullable(started)
                .filter(now -> now.peerMonitor.isLeaderLinkBroken())
                .isPresent());
  }

  /// Returns this node's peer ID in the log.
  public String peerId() {
    return opened().opener.peerId();
  }

  /// Returns the status of the log. May be called before [#join].
  public LogStatus status() {
    var now = joined;
    return now == null ? opened().initialLog.status() : now.log.status();
  }

  /// Starts to supervise the log's membership and health, and its consistency with the other nodes.
  ///
  /// @param isEnrolled tests whether this node is still enrolled in the cluster
  /// @param onRejoin runs when this node has rejoined the log under a new peer ID
  /// @param lostChanges the directory for reports of changes that the leader lacks
  void start(Peers peers, Path lostChanges, BooleanSupplier isEnrolled, Runnable onRejoin) {
    var now = joined();
    var supervisor =
        new LogSupervisor(
            now.opened.opener,
            now.opened.initialLog,
            now.log,
            isEnrolled,
            () -> onNewIncarnation(peers, onRejoin),
            shared.timer(),
            shared.workers());
    var comparison =
        new DiskRollbackDetector(
            now.opened.opener, now.log, state, peers, shared.workers(), supervisor::rejoinAfter);
    var divergence =
        new DivergenceMonitor(
            this::peerId,
            now.log::status,
            board,
            comparison::conflicts,
            comparison::checkReplica,
            shared.workers(),
            this::transferLeadership,
            why -> {
              LostChangesReport.export(lostChanges, number, state, store, comparison::readMissing);
              hasDiverged = true;
              supervisor.discardAndResync(why);
            });
    snapshotConflicts.start(point -> exportAfter(point, lostChanges));
    var peerMonitor =
        new PeerMonitor(
            number,
            peers,
            now.progress,
            new PeerComparison(comparison::checkReplica, shared.workers(), System::nanoTime),
            () -> shared.workers().execute(this::transferToCurrentVoter));
    started = new Started(peers, supervisor, comparison, divergence, peerMonitor);
    reconciler = now.opened.opener.isStandalone() ? null : reconciler(peers);
    supervisor.start();
    now.log.subscribe(
        new DiskFullMonitor(
            now.log, this::peerId, peers::hasFreeSpace, shared.timer(), shared.workers()));
  }

  /// Describes this replica to a node that has diverged or has no leader. Call this after [#start].
  public CheckReplicaReply check() {
    return Objects.requireNonNull(started).divergence.describe().toBuilder()
        .setLastIndex(state.position().index())
        .build();
  }

  /// Writes a report of the committed changes that are beyond a branch point.
  public void exportAfter(BranchPoint point, Path directory) throws IOException {
    LostChangesReport.export(
        directory,
        number,
        state,
        store,
        sink -> {
          if (!status().isHalted()) {
            new CommittedChanges(log()).readAfter(point, sink);
          } else if (CommittedChanges.isBeyond(point, state.heldTerm(), state.heldIndex())) {
            sink.purged(); // A halted log cannot be read.
          }
        });
  }

  /// See [DivergenceMonitor#failure].
  public Optional<String> exportFailure() {
    return Optional.ofNullable(started)
        .flatMap(now -> now.divergence.failure())
        .or(snapshotConflicts::failure);
  }

  Stream<TaskFailure> failures() {
    return Stream.concat(
        Stream.ofNullable(joined).flatMap(now -> now.log.failures().stream()),
        Stream.ofNullable(reconciler).flatMap(members -> members.failure().stream()));
  }

  /// Returns whether the group's leader is known to have this node's committed entries.
  boolean agreesWithLeader() {
    var now = started;
    return now != null && now.rollbackDetector.agrees();
  }

  private MembershipReconciler reconciler(Peers peers) {
    return new MembershipReconciler(
        log(),
        () -> GroupRoster.of(settings.get(), number),
        () -> peers.alive(number),
        peerId(),
        shared.clock().monotonic());
  }

  /// Resets the tracked progress after this node has received a new peer ID. Edits do not wait for
  /// this node again until the node has caught up.
  private void onNewIncarnation(Peers peers, Runnable onRejoin) {
    if (hasDiverged) {
      hasDiverged = false;
      catchUp.reset();
    }
    board.reset();
    // The other nodes' indexes may belong to an abandoned history.
    board.all().stream()
        .map(AppliedReport::getNode)
        .filter(node -> !node.equals(shared.name()))
        .forEach(board::forget);
    reconciler = reconciler(peers);
    onRejoin.run();
  }

  /// Runs the periodic checks. One thread must call this a few times a second.
  void tick() {
    var now = started;
    if (now != null && isSuspended(opened().opener)) {
      replaceIfObsolete(now.supervisor);
      return;
    }
    if (now != null) {
      joined().monitor.check(now.peers::hasFreeSpace);
    }
    if (now != null && reconciler != null) {
      now.rollbackDetector.tick();
      now.divergence.tick();
      now.peerMonitor.tick(status());
    }
  }

  /// Starts a change of the log's members, if one is needed. Call this from the thread of [#tick].
  void reconcileMembers() {
    var members = reconciler;
    if (members != null && !isSuspended(opened().opener)) {
      members.tick();
    }
  }

  private void replaceIfObsolete(LogSupervisor supervisor) {
    var recoveries = shared.recoveries().state();
    var obsolete = recoveries.getObsoletePeerId();
    if (number == 0 && obsolete.equals(peerId()) && isReplayed()) {
      hasDiverged =
          status().isHalted()
              || CommittedChanges.isBeyond(
                  recoveries.getBranchPoint(), state.heldTerm(), state.heldIndex());
      supervisor.replaceAfterRecovery(
          obsolete, hasDiverged ? LogOpener.StatePolicy.DISCARD : LogOpener.StatePolicy.KEEP);
    }
  }

  /// Returns whether the log has been replayed far enough that the cluster's settings are at least
  /// as new as when the node stopped.
  boolean isReplayed() {
    var status = status();
    return number != 0 || status.appliedIndex() >= status.committedIndex();
  }

  /// Returns whether, at the last call of [#freshness], this node had applied the entries that the
  /// leader had committed and that clients had seen. See [CatchUpTarget].
  boolean hasCaughtUp() {
    return hasCaughtUp;
  }

  /// Returns the freshness of the local copy, relative to the state that this node served before
  /// and to the state of the other nodes.
  Freshness freshness() {
    var now = joined;
    var open = opened;
    if (open == null) {
      return Freshness.STARTING;
    }
    var status = status();
    long leaderIndex = status.leader().map(PeerIds::node).map(board::index).orElse(-1L);
    long localIndex = state.position().index();
    boolean leads = now != null && status.role() == LogRole.LEADER;
    long committedIndex = now == null || leads ? -1 : now.progress.committedAtLeader();
    long newestIndex = Math.max(committedIndex, relayedEdits.lastIndex().getAsLong());
    var running = started;
    if (running != null && running.peerMonitor.isLeaderLinkBroken()) {
      leaderIndex = Math.max(leaderIndex, running.peerMonitor.comparison().lastIndex());
      newestIndex = Math.max(newestIndex, leaderIndex);
    }
    boolean caughtUp =
        (leads || committedIndex >= 0)
            && catchUpTarget.isReached(status.appliedIndex(), newestIndex);
    hasCaughtUp = caughtUp;
    var freshness = catchUp.update(status, caughtUp, localIndex, leaderIndex, comparePeers());
    if (open.resyncMarker.isSet() != catchUp.isResyncing()) {
      shared.workers().execute(() -> open.resyncMarker.update(catchUp));
    }
    return freshness;
  }

  private PeerComparison.Result comparePeers() {
    var now = started;
    return now == null
        ? PeerComparison.Result.ALONE
        : now.peerMonitor.compare(state.position().index());
  }

  /// See [CatchUpTracker#isCatchingUp].
  boolean isCatchingUp() {
    return opened == null || catchUp.isCatchingUp(status());
  }

  /// See [CatchUpTracker#isHaltedEverywhere].
  boolean isHaltedEverywhere() {
    return CatchUpTracker.isHaltedEverywhere(status(), comparePeers())
        || (status().isHalted() && comparePeers() == PeerComparison.Result.ALONE);
  }

  /// Transfers leadership to another voter. Call this while the other nodes are still reachable.
  void transferLeadership() {
    transferLeadership(_ -> true);
  }

  /// Transfers leadership to a voter that matches the predicate.
  public void transferLeadership(Predicate<String> eligible) {
    LeadershipTransfer.attempt(log(), peerId(), eligible);
  }

  private void transferToCurrentVoter() {
    LeadershipTransfer.attempt(log(), peerId(), _ -> true, MembershipReconciler.LAG_MAX);
  }

  /// Stops reporting this node's progress to the other nodes.
  void stopProgressReports() {
    var now = joined;
    if (now != null) {
      now.progress.close();
    }
  }

  /// Closes the log, after a brief wait for the edits that clients have already seen.
  @Override
  public void close() {
    stopProgressReports();
    var now = started;
    var open = opened;
    if (now != null) {
      relayedEdits.await(log());
      now.supervisor.close();
    } else if (open != null) {
      open.initialLog.close();
    }
    editorExecutor.shutdown();
    senderExecutor.shutdown();
  }
}
