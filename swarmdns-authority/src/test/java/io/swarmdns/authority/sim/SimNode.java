package io.swarmdns.authority.sim;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.edit.EditRequest;
import io.swarmdns.authority.edit.EditSource;
import io.swarmdns.authority.edit.Editor;
import io.swarmdns.authority.edit.ZoneEditRequest;
import io.swarmdns.authority.edit.ZoneScope;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.authority.placement.MembershipReconciler;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.GuardedAuthor;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.proto.AppliedReport;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.LiveOutcome;
import io.swarmdns.proto.NodeLive;
import io.swarmdns.proto.SwarmProgress;
import io.swarmdns.proto.UploadPart;
import io.swarmdns.raft.log.LogListener;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogRole;
import io.swarmdns.zone.canonical.CanonicalZoneWriter;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.Zone;
import io.swarmdns.zone.store.ZoneStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// One process lifetime of a node: the same classes as in the daemon, on a simulated log, network
/// and clock.
final class SimNode {
  private static final int EDITOR_DELAY_MICROS_MAX = 2_000;
  private static final int UPLOAD_PART_BYTES = 100;
  private static final long RECONCILE_MICROS = 1_000_000;
  private static final long PROGRESS_MICROS = 8_000;

  private final SimMachine machine;
  private final SimProcess process;
  private final SimNetwork network;
  private final Oracle oracle;
  private final String peerId;
  private final long session;
  private final NameHash hasher;
  private final ZoneStore store;
  private final GroupState state;
  private final Editor editor;
  private final ProgressTracker tracker = new ProgressTracker();
  private final LiveWaits waits;
  private final MembershipReconciler reconciler;
  private final GossipView gossip;
  private final SimLog log;
  private final SwitchedExecutor serial;
  private final Optional<NodeTransfers> transfers;
  private final List<LogListener> editorListeners = new ArrayList<>();
  private final Map<Long, CompletableFuture<EditOutcome>> calls = new HashMap<>();
  private final Map<String, Long> sessions = new TreeMap<>();
  private long lastCall;
  private long progressTerm = -1;
  private boolean reportScheduled;
  private boolean broadcastScheduled;
  private boolean ready;
  private boolean stopped;
  private int pendingEdits;
  private int staleLeaderChecks;

  /// The editor's executor. It runs tasks as events of the process while the process is alive, and
  /// synchronously during the cleanup after a crash.
  private static final class SwitchedExecutor implements Executor {
    private Executor now;

    SwitchedExecutor(Executor first) {
      now = first;
    }

    @Override
    public void execute(Runnable task) {
      now.execute(task);
    }
  }

  /// @param outside the external DNS servers, if the simulation has any
  SimNode(
      SimMachine machine,
      SimProcess process,
      SimNetwork network,
      Oracle oracle,
      Optional<ExternalServers> outside,
      EditorFaults faults,
      Start start) {
    this.machine = machine;
    this.process = process;
    this.network = network;
    this.oracle = oracle;
    this.session = process.random().nextLong();
    this.lastCall = session; // Replies to a previous process must not match new calls.
    this.peerId = PeerIds.of(machine.name(), machine.incarnation());
    hasher = new NameHash(process.random().nextLong());
    store = new ZoneStore(hasher, faults.validator(new ZoneChecks(hasher)));
    var own = new ProposedVersions(store);
    state = new GroupState(store, own);
    faults.injectInto(store, state);
    gossip = new GossipView(process.random());
    var observed = oracle.observe(this, state);
    var self = new LogMember(peerId, machine.name(), machine.logPort(), LogMember.Vote.LISTENER);
    log =
        switch (start) {
          case FIRST ->
              SimLog.create(
                  self, process, network, machine.disk(), observed, machine.snapshotEvery());
          case JOIN ->
              SimLog.join(
                  peerId, process, network, machine.disk(), observed, machine.snapshotEvery());
          case RESTART ->
              SimLog.open(
                  peerId, process, network, machine.disk(), observed, machine.snapshotEvery());
        };
    serial = new SwitchedExecutor(process.thread(EDITOR_DELAY_MICROS_MAX));
    editor =
        new Editor(
            state,
            own,
            new ListenerCapturingLog(faults.log(log), editorListeners),
            serial,
            faults.clock(machine.clock()),
            () -> {
              faults.at(EditorFaults.Stage.LEADERSHIP);
              return process.random().nextLong();
            },
            () -> {
              faults.at(EditorFaults.Stage.ENTRY_FORMAT);
              return FeatureLevel.CURRENT;
            });
    waits = new LiveWaits(machine.name(), tracker, this::liveNodes);
    var judged =
        new MembershipCheckingLog(
            log, peerId, state::settings, gossip, machine.clock(), machine.clock().millis());
    reconciler =
        new MembershipReconciler(
            judged,
            () -> GroupRoster.of(state.settings(), 0),
            gossip::aliveNodes,
            peerId,
            machine.clock());
    state.subscribe((position, _) -> applied());
    log.subscribe(new LeadershipListener());
    process.setReceiver(this::receive);
    process.after(process.random().nextLong(RECONCILE_MICROS), this::reconcile);
    tracker.recordLocal(report());
    transfers =
        outside.map(
            world -> new NodeTransfers(this, process, world, hasher, editor, log, waits, tracker));
  }

  /// How a node obtains its log.
  enum Start {
    FIRST,
    JOIN,
    RESTART
  }

  private final class LeadershipListener implements LogListener {
    @Override
    public void leadershipGained(long term) {
      for (var report : tracker.all()) {
        if (!report.getNode().equals(name())) {
          tracker.forget(report.getNode());
        }
      }
      sessions.clear();
      becomeReady();
      scheduleBroadcast();
    }
  }

  String name() {
    return machine.name();
  }

  String peerId() {
    return peerId;
  }

  SimMachine machine() {
    return machine;
  }

  GroupState state() {
    return state;
  }

  ZoneStore store() {
    return store;
  }

  SimLog log() {
    return log;
  }

  ProgressTracker tracker() {
    return tracker;
  }

  Optional<NodeTransfers> transfers() {
    return transfers;
  }

  GossipView gossip() {
    return gossip;
  }

  boolean isRunning() {
    return process.isRunning();
  }

  /// The number of edits submitted to this node's editor that have no outcome yet.
  int pendingEdits() {
    return pendingEdits;
  }

  /// Whether the editor has no work left, so that it will not be reported as stalled.
  boolean isEditorIdle() {
    return editor.progress().isEmpty();
  }

  /// The number of pending waits for an edit to become live.
  int liveWaits() {
    return waits.count();
  }

  /// Checks whether this node acts as the leader without being the leader, and returns the number
  /// of consecutive checks in which it did.
  int staleLeaderChecks() {
    boolean keepsProposals = !editor.isLeader() && store.proposalCount() > 0;
    boolean leadsAlone = editor.isLeader() && log.status().role() != LogRole.LEADER;
    staleLeaderChecks = isRunning() && (keepsProposals || leadsAlone) ? staleLeaderChecks + 1 : 0;
    return staleLeaderChecks;
  }

  boolean isReady() {
    return ready;
  }

  boolean isLeader() {
    return editor.isLeader();
  }

  GossipView.Metadata metadata() {
    return new GossipView.Metadata(
        machine.name(), peerId, machine.logPort(), machine.region(), ready);
  }

  private void reconcile() {
    reconciler.tick();
    waits.check();
    process.after(RECONCILE_MICROS, this::reconcile);
    if (process.random().nextInt(8) == 0) {
      fold();
    }
  }

  /// Compacts the overlay of a random zone, as the background compactor does.
  private void fold() {
    store.current().zones().stream()
        .map(Zone::id)
        .sorted()
        .skip(process.random().nextInt(3))
        .findFirst()
        .ifPresent(store::fold);
  }

  private void becomeReady() {
    ready = true;
  }

  private AppliedReport report() {
    var position = state.position();
    return AppliedReport.newBuilder()
        .setNode(machine.name())
        .setTerm(position.term())
        .setIndex(position.index())
        .setDigest(position.digest())
        .build();
  }

  private void applied() {
    tracker.recordLocal(report());
    if (!reportScheduled) {
      reportScheduled = true;
      process.after(process.random().nextLong(PROGRESS_MICROS), this::reportToLeader);
    }
    scheduleBroadcast();
  }

  private void reportToLeader() {
    reportScheduled = false;
    if (editor.isLeader()) {
      return;
    }
    log.status()
        .leader()
        .ifPresent(leader ->
            network.send(
                process, PeerIds.node(leader), new ClusterMessage.Report(report(), session)));
  }

  /// Schedules the leader's broadcast of the progress of all nodes.
  private void scheduleBroadcast() {
    if (editor.isLeader() && !broadcastScheduled) {
      broadcastScheduled = true;
      process.after(process.random().nextLong(PROGRESS_MICROS), this::broadcastProgress);
    }
  }

  private void broadcastProgress() {
    broadcastScheduled = false;
    var status = log.status();
    if (status.role() != LogRole.LEADER) {
      return;
    }
    var progress =
        SwarmProgress.newBuilder()
            .setCommittedIndex(status.committedIndex())
            .setTerm(status.term())
            .setLeader(peerId)
            .addAllNodes(tracker.all())
            .build();
    sessions.forEach((node, theirs) ->
        network.send(process, node, new ClusterMessage.Progress(progress, theirs)));
  }

  /// Resends progress messages in case they were lost. Called once per second.
  void resendProgress() {
    reportToLeader();
    if (editor.isLeader()) {
      broadcastProgress();
    }
  }

  private void receive(Object message) {
    switch (message) {
      case RaftMessage raft -> log.receive(raft);
      case ClusterMessage.Submit submit -> onSubmit(submit);
      case ClusterMessage.Submitted(long call, var outcome) -> {
        var waiting = calls.remove(call);
        if (waiting != null) {
          waiting.complete(outcome);
        }
      }
      case ClusterMessage.Report(var report, long theirs) -> onProgress(report, theirs);
      case ClusterMessage.Progress(var progress, long ours) -> {
        if (ours == session) {
          onProgress(progress);
        }
      }
      default -> throw new IllegalStateException("unexpected message: " + message);
    }
  }

  private void onProgress(AppliedReport report, long theirs) {
    if (!editor.isLeader()) {
      return;
    }
    Long before = sessions.put(report.getNode(), theirs);
    if (before == null || before != theirs) {
      tracker.forget(report.getNode());
    }
    tracker.recordPeer(report);
    scheduleBroadcast();
  }

  private void onProgress(SwarmProgress progress) {
    if (progress.getTerm() < progressTerm || editor.isLeader()) {
      return;
    }
    if (progress.getTerm() > progressTerm) {
      progressTerm = progress.getTerm();
      for (var report : tracker.all()) {
        if (!report.getNode().equals(machine.name())) {
          tracker.forget(report.getNode());
        }
      }
    }
    for (var report : progress.getNodesList()) {
      if (!report.getNode().equals(machine.name())) {
        tracker.recordPeer(report);
      }
    }
    if (log.status().appliedIndex() >= progress.getCommittedIndex()) {
      becomeReady();
    }
  }

  private Map<String, String> liveNodes() {
    var nodes = new TreeMap<String, String>();
    state
        .settings()
        .nodes()
        .forEach((node, enrolled) -> {
          String skipReason = "";
          if (enrolled.getDraining()) {
            skipReason = "draining";
          } else if (!gossip.isAlive(node)) {
            skipReason = "dead";
          } else if (!gossip.isReady(node)) {
            skipReason = "starting";
          }
          nodes.put(node, skipReason);
        });
    return nodes;
  }

  /// Handles a client's request by submitting the edit locally or forwarding it to the leader.
  CompletableFuture<EditOutcome> edit(SimEdit edit, boolean live, long deadlineMicros) {
    if (editor.isLeader()) {
      return submit(edit, live);
    }
    var leader = log.status().leader();
    if (leader.isEmpty() || leader.get().equals(peerId)) {
      return CompletableFuture.completedFuture(new EditOutcome.NotLeader(Optional.empty()));
    }
    long call = ++lastCall;
    var outcome = new CompletableFuture<EditOutcome>();
    calls.put(call, outcome);
    network.send(
        process,
        PeerIds.node(leader.get()),
        new ClusterMessage.Submit(machine.name(), call, edit, live, deadlineMicros));
    return outcome;
  }

  /// Waits until all live nodes have applied the log entry.
  ///
  /// @param progress called for each node once it has applied the entry
  CompletableFuture<List<NodeLive>> live(long index, long microsMax, Consumer<NodeLive> progress) {
    var outcome = waits.await(index, LiveWaits.Awaited.ALL_LIVE, progress);
    process.after(microsMax, () -> waits.expire(outcome, "timed out"));
    return outcome.thenApply(LiveOutcome::getNodesList);
  }

  private void onSubmit(ClusterMessage.Submit submit) {
    if (process.nowMicros() > submit.deadlineMicros()) {
      return;
    }
    var _ =
        submit(submit.edit(), submit.live())
            .thenAccept(outcome -> {
              if (!stopped) {
                network.send(
                    process, submit.from(), new ClusterMessage.Submitted(submit.call(), outcome));
              }
            });
  }

  private CompletableFuture<EditOutcome> submit(SimEdit edit, boolean live) {
    var outcome =
        switch (edit) {
          case SimEdit.Settings(var change) -> editor.submit(change);
          case SimEdit.Zones zones when !zones.upload().isEmpty() -> upload(zones);
          case SimEdit.Zones zones -> editor.submit(request(zones, ByteString.EMPTY));
        };
    pendingEdits++;
    var _ = outcome.thenRun(() -> pendingEdits--);
    if (live) {
      var _ =
          outcome.thenAccept(done -> {
            if (done instanceof EditOutcome.Committed && !stopped) {
              log.broadcastCommit().exceptionally(_ -> null);
            }
          });
    }
    return outcome;
  }

  /// Uploads the zone in parts, then submits the edit that refers to the upload.
  private CompletableFuture<EditOutcome> upload(SimEdit.Zones zones) {
    if (state.outcome(zones.id()).isPresent()) {
      // The outcome is known, so skip the upload.
      return editor.submit(request(zones, ByteString.EMPTY));
    }
    var whole = (SimEdit.FullZone) zones.zones().getFirst();
    byte[] stream = stream(whole);
    // Each attempt uses a new upload ID, so that the parts of two attempts cannot mix.
    var upload = ByteString.copyFromUtf8("%016x".formatted(process.random().nextLong()));
    CompletableFuture<EditOutcome> parts = new CompletableFuture<>();
    uploadFrom(0, 0, stream, upload, parts);
    return parts.thenCompose(outcome ->
        outcome instanceof EditOutcome.Committed && !stopped
            ? editor.submit(request(zones, upload))
            : CompletableFuture.completedFuture(outcome));
  }

  private void uploadFrom(
      int number, int at, byte[] stream, ByteString upload, CompletableFuture<EditOutcome> done) {
    int end = Math.min(stream.length, at + UPLOAD_PART_BYTES);
    var part =
        UploadPart.newBuilder()
            .setUploadId(upload)
            .setNumber(number)
            .setBytes(ByteString.copyFrom(stream, at, end - at))
            .build();
    var _ =
        editor
            .submit(part)
            .thenAccept(outcome -> {
              if (!(outcome instanceof EditOutcome.Committed) || end == stream.length) {
                done.complete(outcome);
              } else if (!stopped) {
                uploadFrom(number + 1, end, stream, upload, done);
              }
            });
  }

  private byte[] stream(SimEdit.FullZone whole) {
    var version = whole.content().build(whole.origin(), hasher);
    var out = new ByteArrayOutputStream();
    try {
      CanonicalZoneWriter.write(version, out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      version.release();
    }
    return out.toByteArray();
  }

  private EditRequest request(SimEdit.Zones edit, ByteString upload) {
    var zones = new ArrayList<ZoneEditRequest>();
    for (var zone : edit.zones()) {
      zones.add(
          switch (zone) {
            case SimEdit.Incremental(var origin, var operations, boolean byUpdate) ->
                byUpdate
                    ? new ZoneEditRequest.DnsUpdate(
                        ZoneId.of(origin), operations, OptionalLong.empty())
                    : new ZoneEditRequest.Incremental(ZoneId.of(origin), operations);
            case SimEdit.FullZone(var origin, var content, boolean mustBeNew) ->
                new ZoneEditRequest.FullZone(content.build(origin, hasher), mustBeNew, upload);
            case SimEdit.Removal(var origin) -> new ZoneEditRequest.Removal(ZoneId.of(origin));
            case SimEdit.RollBack(var origin, int serial) ->
                new ZoneEditRequest.RollBack(ZoneId.of(origin), serial);
          });
    }
    return new EditRequest(
        edit.id(),
        0,
        "sim",
        "",
        ZoneScope.ALL,
        "",
        new EditSource.User(HistoryRecord.Source.CLIENT),
        GuardedAuthor.CLUSTER,
        false,
        edit.preconditions(),
        zones);
  }

  /// Releases the memory and threads that the operating system would reclaim from a crashed
  /// process.
  void releaseAfterCrash() {
    stopped = true;
    ready = false;
    transfers.ifPresent(NodeTransfers::end);
    serial.now = Runnable::run;
    log.close();
    editorListeners.forEach(listener -> listener.leadershipLost(0));
    // The log's callbacks no longer run, so they cannot fail the edits that are in flight.
    editor.releaseClients("the process has crashed");
    transfers.ifPresent(NodeTransfers::checkExited);
    var zones = store.current().zones().stream().map(Zone::id).toList();
    state.clear();
    FinalChecks.checkEmpty(name(), state, store, zones, oracle.requests());
    store.epochs().collect();
  }
}
