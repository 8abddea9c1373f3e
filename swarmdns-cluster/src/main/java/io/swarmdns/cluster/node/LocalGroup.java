package io.swarmdns.cluster.node;

import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.leader.PeerService;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.placement.GroupPlacement;
import io.swarmdns.authority.placement.GroupRoster;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.audit.AuditFiles;
import io.swarmdns.cluster.audit.AuditLogger;
import io.swarmdns.cluster.audit.AuditRecorder;
import io.swarmdns.gossip.identity.Admission;
import io.swarmdns.gossip.identity.ClusterCa;
import io.swarmdns.gossip.identity.ClusterTrust;
import io.swarmdns.gossip.log.ratis.LogSeeder;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.SerialArithmetic;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A placement group at a node that holds it: its zones, this node's part in its log, and whether
/// queries are answered from it.
///
/// Opened, it has what is on disk; joined and followed, it keeps up with the other nodes that hold
/// it. Its zones are answered for as soon as they are as new as what the node has answered with
/// before, or once it has caught up when it had none: until then other nodes are asked.
/// Thread-safe.
final class LocalGroup implements AutoCloseable {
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
  private final AtomicBoolean reportingSettled = new AtomicBoolean();

  /// Whether this node has had a part in the group before, or has caught up with it.
  private volatile boolean hasSynced;

  /// Whether a restored backup is answered from, though the log is still being opened.
  private boolean servesDuringRestore;

  private boolean isServed;
  private boolean isClosed;
  private volatile boolean ready;
  private volatile boolean isJoined;
  private volatile @Nullable Started started;

  /// What exists once the group is followed.
  private record Started(Peers peers, SettingsWriter settingsWriter, LiveWaits waits) {}

  /// What all groups of a node are made with.
  ///
  /// @param settings the swarm's
  record Context(
      ClusterFiles files,
      ClusterOptions options,
      ClusterTrust trust,
      Admission admission,
      ServedZones served,
      Supplier<Settings> settings,
      AuditLogger audit,
      ClusterSigner signer,
      GroupReplica.SharedContext shared) {
    /// Whether the swarm counts this node as one of its own.
    boolean isEnrolled() {
      return !settings.get().isRevoked(trust.identity().subject().enrolment());
    }
  }

  /// @param store empty; of `served`'s kind, and for this group alone
  LocalGroup(LogLocation location, ZoneStore store, Context context) {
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
    group
        .state()
        .audit(
            new AuditRecorder(auditFiles, location.group(), this::logsAuditFor, context.audit()));
    store.signBy(context.signer());
    group.state().setTextSigner(text -> context.signer().sign(text, context.shared().workers()));
    contact = new LeaderContact(location.contactFile(), context.shared().clock(), System::nanoTime);
    expiry = new LeaderlessZoneExpiry(store, contact);
    quorum = new QuorumMonitor(location, group, context);
    leaderLogger = new LeaderChangeLogger(number(), System::nanoTime);
    // A node that is alone answers from zone files before it knows of anything else.
    isServed = context.options().isStandalone() && number() == 0;
  }

  /// Whether queries can be taken while [#open] reads: each zone is answered for as soon as it is
  /// there. So it is where a backup was restored, and no edit has come after it.
  boolean serveDuringRestore() throws IOException {
    if (!LogSeeder.isUntouched(location.directory(), location.id())) {
      return false;
    }
    servesDuringRestore = true;
    context.served().incomplete(true); // until it has read which zones there are
    serve();
    group.state().serveDuringRestore(context.served());
    return true;
  }

  /// Reads what the node has of the group.
  ///
  /// @throws IOException when it cannot go on, with what to do
  void open() throws IOException {
    Files.createDirectories(location.incarnationFile().getParent());
    boolean hasBegun = location.incarnation().read() > 0;
    if (LogSeeder.isUntouched(location.directory(), location.id())) {
      LogSeeder.restore(location.directory(), location.id(), group.state());
    }
    group.open(
        new LogOpener(
            location,
            context.options(),
            context.trust(),
            context.admission(),
            node,
            group.state()));
    // Whoever has lost its log, and has no snapshot of it, is given everything anew, and has had
    // nothing until that is all there.
    boolean hasLog = !group.status().members().isEmpty();
    hasSynced = hasBegun && (hasLog || group.state().position().index() >= 0);
    if (servesDuringRestore) {
      context.served().incomplete(false); // the backup is there, and nothing else
    }
    freshness();
    updateLeaderContact();
  }

  /// Whether this node's log tells of changes that the node of this name was asked for. One that
  /// does not hold the group does not hear what came of them: whoever leads tells for it.
  private boolean logsAuditFor(String originNode) {
    return originNode.equals(node)
        || (!roster().containsKey(originNode) && started != null && group.status().isLeader());
  }

  /// The nodes that hold the group.
  private Map<String, EnrolledNode> roster() {
    return GroupRoster.of(context.settings().get(), number()).nodes();
  }

  LogLocation location() {
    return location;
  }

  int number() {
    return location.group();
  }

  /// Whether this is the group as the settings mean it: one that was begun anew is another.
  boolean matches(PlacedGroup placed) {
    return placed.getFounding() == location.founding();
  }

  /// How the zones stand that this node answers for, or has answered for, against what others have.
  /// Answers for them from now on if it can.
  Freshness freshness() {
    var freshness = group.freshness();
    if (context.options().isStandalone()) {
      ready = started != null; // nobody has anything newer
      serve();
      return Freshness.CURRENT;
    }
    if (freshness != Freshness.CURRENT) {
      ready = false;
    } else if (started != null && group.hasCaughtUp()) {
      ready = true;
      hasSynced = true;
    }
    // A node that has yet to be given its first zones would deny them all.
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

  /// The zones are others' from now on, as far as queries see.
  private synchronized void stopServing() {
    if (isServed) {
      isServed = false;
      context.served().remove(number());
    }
  }

  /// Whether queries are answered from the group's zones.
  synchronized boolean isServed() {
    return isServed;
  }

  /// Whether this node has caught up with the others, and nothing has come between since.
  boolean isReady() {
    return ready;
  }

  /// Makes what talks to the other nodes.
  ///
  /// @param nodes how to reach a node, by name
  /// @param authority empty where this node has no issuer's key
  void join(
      Function<String, Optional<PeerGrpc.PeerStub>> nodes,
      Supplier<Optional<ClusterCa>> authority) {
    group.join(nodes, authority);
    isJoined = true;
  }

  /// Answers other nodes; empty before it has joined.
  Optional<PeerService> service() {
    return isJoined ? Optional.of(group.service()) : Optional.empty();
  }

  /// Begins to keep up with the others. Comes after [#join].
  ///
  /// @param settingsWriter changes the swarm's settings
  /// @param onNewIncarnation is told that this node is another peer of the log from now on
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
            peers, settingsWriter, new LiveWaits(group.board(), () -> peers.liveNodes(number())));
  }

  /// Does what is due. Called by one thread, a few times a second.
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

  /// What is answered with is current while a leader is heard, and this node has caught up. The
  /// only node that holds a group has nobody whose edits it could miss.
  private void updateLeaderContact() {
    expiry.update(
        roster().keySet().equals(Set.of(node))
            || (ready && CatchUpTracker.hasLeaderContact(group.status())));
  }

  private void logLeader(Peers peers) {
    var status = group.status();
    var voters = PeerIds.voters(status);
    var heard =
        CatchUpTracker.hasLeaderContact(status) ? status.leader() : Optional.<String>empty();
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
    return GroupPlacement.advanceState(cluster.group(number()), group.status(), peers::isAlive);
  }

  /// The group's leader knows best when it has got its log, and when a node may leave it.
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
      LOG.debug("placement group {} has settled: {}", number(), outcome);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      reportingSettled.set(false); // and once more at the next look, if it was in vain
    }
  }

  /// What this node says of it in gossip; empty before it follows.
  Optional<GroupPart> gossipState() {
    return started == null
        ? Optional.empty()
        : Optional.of(
            GroupPart.newBuilder()
                .setGroup(number())
                .setBeginning(PeerIds.incarnation(group.peerId()))
                .setReady(ready)
                .setQuorum(quorum.report())
                .build());
  }

  /// This node's part in the group.
  GroupReplica group() {
    return group;
  }

  /// How long no leader has been heard.
  LeaderContact contact() {
    return contact;
  }

  /// How many zones have expired meanwhile.
  int expiredZoneCount() {
    return store.expired().size();
  }

  /// What services need of it; empty before it follows.
  Optional<GroupContext> groupContext() {
    return waits().map(live -> group.context(live));
  }

  /// Waits for edits to be live; empty before it follows.
  Optional<LiveWaits> waits() {
    return Optional.ofNullable(started).map(Started::waits);
  }

  /// Frees what the group's zones take. Comes after [#close].
  void clear() {
    group.state().clear();
  }

  /// Ends this node's part.
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      stopServing();
    }
    group.close();
  }
}
