package io.swarmdns.cluster.replica;

import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.leader.PeerService;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.audit.AuditFiles;
import io.swarmdns.cluster.audit.AuditLogger;
import io.swarmdns.cluster.audit.AuditRecorder;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.cluster.storage.IncarnationFile;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.LogOpener;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.raft.log.WriteDelay;
import io.swarmdns.raft.ratis.LogSeeder;
import io.swarmdns.raft.ratis.SharedHeartbeats;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A placement group that this node holds: the group's zones and log, and the decision whether
/// queries are answered from the local copy.
///
/// [#open] loads the state from disk. After [#join] and [#start], the group follows the other
/// holders. The zones are served as soon as they are as new as the state that the node served
/// before, or, for a new copy, once the node has caught up. Until then, queries are relayed to
/// other nodes. Thread-safe.
public final class LocalGroup implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalGroup.class);

  private final LogLocation location;
  private final ZoneStore store;
  private final Context context;
  private final String node;
  private final GroupReplica group;
  private final LeaderContact contact;
  private final LeaderChangeLogger leaderLogger;
  private final LeaderlessZoneExpiry expiry;
  private final QuorumMonitor quorum;
  private final AuditRecorder audit;
  private final AtomicBoolean reportingSettled = new AtomicBoolean();

  /// Whether this node had a copy of the group before it started, or has caught up with the group
  /// since.
  private volatile boolean hasSynced;

  /// Whether the zones of a restored backup are served while the log is still being opened.
  private boolean servesDuringRestore;

  private boolean isServed;
  private boolean isClosed;
  private volatile boolean ready;
  private volatile boolean isJoined;
  private volatile @Nullable Started started;

  /// The components that exist after [#start].
  private record Started(Peers peers, SettingsWriter settingsWriter, LiveWaits waits) {}

  /// The dependencies that all groups of a node share.
  ///
  /// @param settings supplies the cluster's settings
  public record Context(
      ClusterFiles files,
      ClusterOptions options,
      ClusterTrust trust,
      Admission admission,
      ServedZones served,
      Supplier<Settings> settings,
      AuditLogger audit,
      ClusterSigner signer,
      boolean cachesImages,
      SharedHeartbeats heartbeats,
      GroupReplica.SharedContext shared) {
    /// Returns whether this node is still enrolled in the cluster.
    boolean isEnrolled() {
      return !settings.get().isRevoked(trust.identity().subject().enrolment());
    }
  }

  /// @param store an empty store for this group only, compatible with the context's [ServedZones]
  public LocalGroup(LogLocation location, ZoneStore store, Context context) {
    this.location = location;
    this.store = store;
    this.context = context;
    node = context.shared().name();
    group = new GroupReplica(location.group(), store, context.settings(), context.shared());
    var auditFiles =
        AuditFiles.of(context.files().dataDirectory(), location.group(), location.founding());
    store.serials(last ->
        context.settings().get().zoneDefaults().getDatedSerials()
            ? SerialArithmetic.ofDay(LocalDate.now(ZoneOffset.UTC))
            : last);
    audit = new AuditRecorder(auditFiles, location.group(), this::logsAuditFor, context.audit());
    group.state().audit(audit);
    store.signBy(context.signer());
    group
        .state()
        .setTextSigner(text -> context.signer().sign(text, store, context.shared().workers()));
    contact = new LeaderContact(location.contactFile(), context.shared().clock(), System::nanoTime);
    expiry = new LeaderlessZoneExpiry(store, contact);
    quorum = new QuorumMonitor(location, group, context);
    leaderLogger = new LeaderChangeLogger(number(), System::nanoTime);
    // A standalone node serves its zone files before its log is opened.
    isServed = context.options().isStandalone() && number() == 0;
  }

  /// Serves each zone as soon as [#open] has read it, if the log contains a restored backup without
  /// any later edit.
  ///
  /// @return whether queries can be accepted before [#open] returns
  public boolean serveDuringRestore() throws IOException {
    if (!LogSeeder.isUntouched(location.directory(), location.id())) {
      return false;
    }
    servesDuringRestore = true;
    context.served().incomplete(true); // until the list of zones has been read
    serve();
    group.state().serveDuringRestore(context.served());
    return true;
  }

  /// Loads the group's state from disk.
  ///
  /// @throws IOException if the log cannot be opened; the message includes advice for the operator
  ///
  /// @param retiredIncarnation the highest incarnation of earlier assignments, or 0
  public void open(int retiredIncarnation) throws IOException {
    DurableFiles.createDirectories(Objects.requireNonNull(location.incarnationFile().getParent()));
    if (context.cachesImages()) {
      group.state().setImageDirectory(location.directory().resolveSibling("images"));
    }
    boolean hasBegun = location.incarnation().read() > 0;
    if (LogSeeder.isUntouched(location.directory(), location.id())) {
      LogSeeder.restore(location.directory(), location.id(), group.state());
    }
    var opener =
        new LogOpener(
            location, context.options(), context.trust(), context.admission(), node, group.state());
    opener.shareHeartbeats(context.heartbeats());
    opener.skipPast(retiredIncarnation);
    group.open(opener);
    // A node that has lost its log and has no snapshot receives the whole state again, and counts
    // as unsynchronized until that state is complete.
    boolean hasLog = !group.status().members().isEmpty();
    hasSynced = hasBegun && (hasLog || group.state().position().index() >= 0);
    if (servesDuringRestore) {
      context.served().incomplete(false); // all zones of the backup are loaded
    }
    freshness();
    updateLeaderContact();
  }

  /// Returns whether this node logs the changes that were submitted through the named node. A node
  /// that does not hold the group never applies these changes, so the group's leader logs them
  /// instead.
  private boolean logsAuditFor(String originNode) {
    return originNode.equals(node)
        || (!roster().containsKey(originNode) && started != null && group.status().isLeader());
  }

  /// The nodes that hold the group.
  private Map<String, EnrolledNode> roster() {
    return GroupRoster.of(context.settings().get(), number()).nodes();
  }

  public LogLocation location() {
    return location;
  }

  public int number() {
    return location.group();
  }

  /// Returns whether this copy belongs to the generation of the group that the settings describe.
  boolean matches(PlacedGroup placed) {
    return placed.getFounding() == location.founding()
        && placed.getAssignmentsOrDefault(node, 0) <= assignment();
  }

  private int assignment() {
    return IncarnationFile.assignment(
        context.admission().predecessors(), PeerIds.incarnation(group.peerId()));
  }

  /// Returns the freshness of the group's zones relative to the other nodes, and starts or stops
  /// serving the zones accordingly. A copy that has never been synchronized is not served, so it
  /// cannot give outdated answers. The result for such a copy is `CURRENT`.
  Freshness freshness() {
    var freshness = group.freshness();
    if (context.options().isStandalone()) {
      ready = started != null; // no other node can have newer data
      serve();
      return Freshness.CURRENT;
    }
    if (freshness != Freshness.CURRENT) {
      ready = false;
    } else if (started != null
        && (group.hasCaughtUp() || (hasSynced && group.isHaltedEverywhere()))) {
      ready = true;
      hasSynced = true;
    }
    // A node that has not yet received its first zones would wrongly deny that they exist.
    boolean hasAny = ready || group.state().position().index() >= 0;
    servesDuringRestore &= freshness == Freshness.STARTING;
    if (hasSynced && hasAny && (servesDuringRestore || freshness != Freshness.STARTING)) {
      serve();
    } else {
      stopServing();
    }
    return hasSynced ? freshness : Freshness.CURRENT;
  }

  private synchronized void serve() {
    if (!isServed && !isClosed) {
      isServed = true;
      context.served().add(number(), store);
    }
  }

  /// Stops serving the group's zones locally, so that queries for these zones are relayed.
  private synchronized void stopServing() {
    if (isServed) {
      isServed = false;
      context.served().remove(number());
    }
  }

  /// Returns whether queries are answered from this node's copy of the group.
  public synchronized boolean isServed() {
    return isServed;
  }

  /// Returns whether this node has caught up with the other nodes and has not fallen behind since.
  public boolean isReady() {
    return ready;
  }

  /// Creates the components that communicate with the other nodes.
  ///
  /// @param nodes returns the gRPC stub for the named node
  /// @param authority supplies the cluster's CA, or empty if this node has no issuing key
  public void join(
      Function<String, Optional<PeerGrpc.PeerStub>> nodes,
      Supplier<Optional<ClusterCa>> authority) {
    group.join(nodes, authority);
    isJoined = true;
  }

  /// Returns the service that handles calls from other nodes, or empty before [#join].
  public Optional<PeerService> service() {
    return isJoined ? Optional.of(group.service()) : Optional.empty();
  }

  /// Starts following the other nodes. Call this after [#join].
  ///
  /// @param settingsWriter writes the cluster's settings
  /// @param onNewIncarnation runs when this node has rejoined the log under a new peer ID
  void start(Peers peers, SettingsWriter settingsWriter, Runnable onNewIncarnation) {
    group.start(
        peers,
        context.files().lostChanges(),
        () -> context.isEnrolled() && (number() == 0 || roster().containsKey(node)),
        () -> {
          ready = false;
          onNewIncarnation.run();
        });
    started =
        new Started(
            peers,
            settingsWriter,
            new LiveWaits(node, group.board(), () -> peers.liveNodes(number())));
  }

  /// Runs the periodic checks. One thread calls this a few times a second.
  void tick() {
    var now = started;
    if (now == null) {
      return;
    }
    group.tick();
    quorum.tick(now.peers(), now.settingsWriter());
    updateLeaderContact();
    if (!context.options().isStandalone()) {
      logLeader(now.peers());
    }
    if (settled(now.peers()).isPresent() && reportingSettled.compareAndSet(false, true)) {
      context.shared().workers().execute(() -> reportSettled(now));
    }
  }

  /// Updates zone expiry. The zones are current while this node is in contact with a leader and has
  /// caught up. The only holder of a group is always current, because no other node can commit
  /// edits.
  private void updateLeaderContact() {
    expiry.update(
        roster().keySet().equals(Set.of(node)) || (ready && group.status().hasLeaderContact()));
  }

  private void logLeader(Peers peers) {
    var status = group.status();
    var voters = PeerIds.voters(status);
    var heard = status.hasLeaderContact() ? status.leader() : Optional.<String>empty();
    leaderLogger.update(
        heard.map(PeerIds::node),
        voters,
        name -> name.equals(node) || peers.isAlive(name),
        peers::stepDownReason);
  }

  private Optional<PlacedGroup> settled(Peers peers) {
    return settled(context.settings().get(), peers);
  }

  private Optional<PlacedGroup> settled(Settings cluster, Peers peers) {
    return GroupPlacement.advanceState(cluster, number(), group.status(), peers::holder);
  }

  /// Records in the cluster's settings that the group's log now exists, or that departing nodes may
  /// now leave the group. The group's leader does this, because the leader has the best view of the
  /// log's members.
  private void reportSettled(Started now) {
    try {
      var key = Settings.key(Kind.PLACED_GROUP, Integer.toString(number()));
      var outcome =
          now.settingsWriter()
              .tryChange(
                  "node " + node,
                  cluster ->
                      settled(cluster, now.peers())
                          .map(placed ->
                              SettingsChange.newBuilder()
                                  .addExpected(
                                      cluster.get(Kind.PLACED_GROUP, key.getName()).orElseThrow())
                                  .addSet(
                                      Setting.newBuilder().setKey(key).setPlacedGroup(placed))));
      LOG.debug("update of the placement state of group {}: {}", number(), outcome);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      reportingSettled.set(false); // a failed update is retried at the next tick
    }
  }

  /// Returns this node's gossip metadata for the group, or empty before [#start].
  Optional<GroupPart> gossipState() {
    return started == null
        ? Optional.empty()
        : Optional.of(
            GroupPart.newBuilder()
                .setGroup(number())
                .setBeginning(PeerIds.incarnation(group.peerId()))
                .setAssignment(assignment())
                .setReady(ready)
                .setQuorum(quorum.report())
                .build());
  }

  /// Returns whether this node leads the group, but cannot commit changes.
  public boolean isStalled() {
    return groupContext()
        .filter(held ->
            held.log().writeDelays().contains(WriteDelay.NO_COMMITS)
                || (held.editorStalled().getAsBoolean() && held.log().status().isLeader()))
        .isPresent();
  }

  Stream<TaskFailure> failures() {
    return Stream.concat(group.failures(), audit.failure().stream())
        .map(failure -> new TaskFailure(failure.task() + " of group " + number(), failure.cause()));
  }

  /// Returns this node's replica of the group.
  public GroupReplica group() {
    return group;
  }

  /// Returns the tracker of the time without contact with a leader.
  public LeaderContact contact() {
    return contact;
  }

  /// Returns the number of zones that have expired for lack of contact with a leader.
  public int expiredZoneCount() {
    return store.expiredZones().size();
  }

  /// Returns the components of the group that the admin and DNS services need, or empty before
  /// [#start].
  public Optional<GroupContext> groupContext() {
    return waits().map(live -> group.context(live));
  }

  /// Returns the component that waits until all live nodes serve an edit, or empty before [#start].
  public Optional<LiveWaits> waits() {
    return Optional.ofNullable(started).map(Started::waits);
  }

  /// Frees the memory of the group's zones. Call this after [#close].
  void clear() {
    group.state().clear();
  }

  /// Stops serving the group's zones and closes the log.
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      stopServing();
    }
    group.close();
  }
}
