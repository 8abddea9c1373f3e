package io.swarmdns.cluster.node;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.keys.HsmMonitor;
import io.swarmdns.authority.leader.EditCounts;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.leader.PeerGroupDispatcher;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.settings.ServedZoneUpdater;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.audit.AuditLogger;
import io.swarmdns.cluster.clock.ClockMonitor;
import io.swarmdns.cluster.recovery.DuplicateNodeMonitor;
import io.swarmdns.cluster.recovery.RecoveryMonitor;
import io.swarmdns.cluster.recovery.RecoveryService;
import io.swarmdns.cluster.relay.NameListFetcher;
import io.swarmdns.cluster.relay.NameListService;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.relay.RouteMonitor;
import io.swarmdns.cluster.relay.WitnessRelayFilter;
import io.swarmdns.cluster.replica.GroupReplica;
import io.swarmdns.cluster.replica.HolderChannels;
import io.swarmdns.cluster.replica.LeaderContact;
import io.swarmdns.cluster.replica.LocalGroup;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.cluster.replica.Peers;
import io.swarmdns.cluster.status.ClusterSummary;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.cluster.storage.LogLocation;
import io.swarmdns.cluster.storage.RecoveryFile;
import io.swarmdns.gossip.membership.Membership;
import io.swarmdns.gossip.membership.MembershipListener;
import io.swarmdns.gossip.membership.StandaloneMembership;
import io.swarmdns.peer.channel.HostResolver;
import io.swarmdns.peer.channel.LocalControlServer;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.Role;
import io.swarmdns.raft.ratis.SharedHeartbeats;
import io.swarmdns.routing.relay.LocalCopies;
import io.swarmdns.system.AdaptivePoller;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.system.TaskMonitor;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a node's cluster functions, which is everything except answering queries. Start reading
/// with [#open] and [#join]; [NodeLifecycle] manages the node's states. One thread constructs,
/// opens, joins and closes the node, in this order. All other methods are thread-safe.
public final class ClusterNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);
  private static final Duration WORKERS_STOP_TIMEOUT = Duration.ofSeconds(5);

  /// The intervals of the periodic tick, which runs the leader's tasks and updates the node's
  /// state.
  private static final AdaptivePoller.Intervals TICK_INTERVALS =
      new AdaptivePoller.Intervals(
          Duration.ofMillis(250), Duration.ofSeconds(1), Duration.ofSeconds(30));

  /// Without changes of members or settings, only long timeouts can affect the placement.
  private static final int IDLE_TICKS_PER_PLACEMENT = 5;

  private final ClusterFiles files;
  private final ClusterOptions options;
  private final ClockMonitor clock;
  private final SecureRandom random = new SecureRandom();
  private final ClusterTrust trust;
  private final Admission admission;
  private final GossipAnnouncement announcement;
  private final String name;
  private final LocalGroup rootGroup;
  private final LocalGroups groups;
  private final ServedZones served;
  private final NodeSigning signing;
  private final NodeLifecycle lifecycle;
  private final SharedTimer timer;
  private final AdaptivePoller ticker;
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final NodeRelay relay = new NodeRelay();
  private final RouteMonitor routes = new RouteMonitor(System::nanoTime);
  private final SharedHeartbeats heartbeats = new SharedHeartbeats(PeerIds::node);
  private final PeerChannels channels;
  private final EnrolledKeys keys;
  private final HostNameMonitor hostNames;
  private final RemovalHandler removal;
  private final DuplicateNodeMonitor duplicates;
  private final RecoveryMonitor recovery;
  private final Runnable evict;
  private int idleTicks;
  private volatile @Nullable JoinedNode joined;
  private final PeerPoller poller =
      new PeerPoller(
          address -> Optional.ofNullable(joined).flatMap(now -> now.peers().connection(address)));

  /// @param zones the node's zones, which no other component may change
  /// @param stateListener is notified of each change of state
  /// @param onEvicted runs once when this node must stop because it was removed or is a duplicate
  ///   (see [#isDuplicate])
  /// @throws IOException if the node's identity cannot be used; the message includes advice for the
  ///   operator
  public ClusterNode(
      ClusterFiles files,
      ClusterOptions options,
      ZoneStores zones,
      SharedTimer nodeTimer,
      ClockMonitor clock,
      Consumer<NodeState> stateListener,
      Runnable onEvicted)
      throws IOException {
    RemovalHandler.requireNotRemoved(files);
    this.files = files;
    this.clock = clock;
    this.options = options;
    hostNames = new HostNameMonitor(files.hostAddresses(), HostResolver.SYSTEM, options.binder());
    timer = nodeTimer.child();
    ticker = new AdaptivePoller(timer, TICK_INTERVALS);
    served = zones.served();
    if (!options.isStandalone()) {
      served.remove(0); // until the freshness of the local zones is known
    }
    var identity = files.identity().load();
    // The log must be private, because the settings in it include the DNS cookie secrets.
    PrivateFiles.makeDirectory(files.log());
    name = identity.subject().name();
    admission = Admission.read(files.identity().path());
    var recoveries = new RecoveryFile(files);
    recoveries.requireComplete();
    keys = new EnrolledKeys(this::settings, recoveries);
    trust = new ClusterTrust(identity, keys, clock);
    channels = new PeerChannels(trust);
    var shared =
        new GroupReplica.SharedContext(
            name,
            clock,
            random,
            timer,
            workers,
            ticker::markActive,
            relay::seenEdit,
            relay,
            recoveries);
    signing = NodeSigning.create(options, trust, served, this::settings, shared);
    var context =
        new LocalGroup.Context(
            files,
            options,
            trust,
            admission,
            served,
            this::settings,
            new AuditLogger(timer, System::nanoTime),
            signing.signer(),
            zones.cachesImages(),
            heartbeats,
            shared);
    var place = LogLocation.ofRootGroup(files, options, admission, identity.subject().cluster());
    rootGroup = new LocalGroup(place, zones.rootStore(), context);
    groups = new LocalGroups(rootGroup, context, zones.storeFactory());
    lifecycle = new NodeLifecycle(name, rootGroup, groups, served);
    lifecycle.subscribe(stateListener);
    lifecycle.subscribe(relay::onStateChanged);
    lifecycle.subscribe(this::onStateChanged);
    evict =
        () -> {
          lifecycle.enter(NodeState.DRAINING);
          onEvicted.run();
        };
    announcement = new GossipAnnouncement(name, options, admission, files.members());
    var seeds = announcement.seeds();
    recovery = new RecoveryMonitor(context, groups, seeds, poller);
    removal =
        new RemovalHandler(
            files, recoveries, trust, seeds, poller, this::settings, clock, workers, evict);
    duplicates =
        new DuplicateNodeMonitor(
            files, trust, new HostPort(options.host(), options.peerPort()), seeds, poller, random);
    if (!options.isStandalone()) {
      duplicates.checkAtStart();
    }
  }

  public String name() {
    return name;
  }

  /// Returns the TLS credentials with which this node and its peers authenticate each other.
  public ClusterTrust trust() {
    return trust;
  }

  /// Returns the access to the keys that only primary nodes can decrypt.
  public ZoneKeyGenerator zoneKeys() {
    return signing.keys();
  }

  /// Returns the timer for delayed tasks, which must not block.
  public SharedTimer timer() {
    return timer;
  }

  /// Returns whether this node answers DNS queries. A witness does not.
  public boolean answersQueries() {
    return admission.role() != Role.WITNESS;
  }

  /// Returns the replicated state of group 0, which includes the cluster's settings.
  public GroupState state() {
    return rootGroup.group().state();
  }

  private Settings settings() {
    return state().settings();
  }

  /// Returns the state of the placement groups that this node holds.
  public LocalCopies localCopies() {
    return groups;
  }

  /// Connects the relay to the peers that this node knew when it stopped. Call this before the
  /// first query is accepted, because gossip needs several seconds to find the peers.
  public void attachRelay(RelayEndpoints endpoints) {
    relay.attach(endpoints, files.members(), state(), trust().identity().subject().name());
  }

  /// Returns the client that submits edits to the leader of group 0.
  ///
  /// @throws IllegalStateException if called before [#join]
  public LeaderClient leader() {
    return rootGroup.group().leader();
  }

  /// Returns the CA that issues certificates, or empty if this node is standalone or lacks the
  /// current issuing key.
  public Optional<ClusterCa> authority() {
    // A standalone node does not enrol other nodes, because they could not reach it.
    return options.isStandalone()
        ? Optional.empty()
        : IssuingKeyService.authority(trust, settings(), clock);
  }

  private void onStateChanged(NodeState next) {
    var now = joined;
    if (now != null) {
      now.gossip().publishState(next);
      rootGroup.waits().ifPresent(LiveWaits::check);
    }
  }

  /// Serves zones while [#open] is still reading them, if possible, and returns whether queries can
  /// be accepted early. See [LocalGroup#serveDuringRestore].
  public boolean serveDuringRestore() throws IOException {
    return rootGroup.serveDuringRestore();
  }

  /// Loads this node's state from disk. Afterwards the node can answer queries from that state.
  ///
  /// @throws IOException if the node cannot start; the message includes advice for the operator
  public void open() throws IOException {
    lifecycle.enter(NodeState.CONFIGURE);
    if (!options.isStandalone()) {
      served.freshness(Freshness.STARTING);
    }
    rootGroup.open(/* retiredIncarnation= */ 0);
    state().subscribeSettings(new ServedZoneUpdater(served)::onSettingsChanged);
    state().subscribeSettings(signing.hsmMonitor()::onSettingsChanged);
    groups.reconcile(false);
    state().subscribe((_, _) -> groups.reconcile(lifecycle.isCurrent()));
    lifecycle.pollWhileStarting(timer);
  }

  /// Opens the peer port and finds the other nodes. Call this after [#open], and finish with
  /// [Joining#openControl].
  ///
  /// @param queries the endpoints for relaying queries to and from peers; empty if this node
  ///   answers no queries
  /// @param nodeServices additional services for other nodes, on the peer port
  /// @throws IOException if an address cannot be bound
  public Joining join(Optional<RelayEndpoints> queries, List<BindableService> nodeServices)
      throws IOException {
    relay.start(queries);
    var peersLater = new AtomicReference<@Nullable Peers>();
    Function<String, Optional<PeerGrpc.PeerStub>> nodes =
        node ->
            Optional.ofNullable(peersLater.get())
                .filter(_ -> !rootGroup.group().isFenced())
                .flatMap(peers -> peers.stub(node));
    rootGroup.join(nodes, this::authority);
    var self = announcement.settings(rootGroup.group().peerId());
    var ports =
        options.isStandalone()
            ? Optional.<ClusterPorts>empty()
            : Optional.of(
                new ClusterPorts(
                    options, trust, channels, self, peerServices(nodeServices), clock.monotonic()));
    var membership =
        ports
            .<Membership>map(ClusterPorts::membership)
            .orElseGet(() -> new StandaloneMembership(self.self()));
    var peers = new Peers(membership, channels, this::settings, clock.monotonic());
    peersLater.set(peers);
    var gossip = new GossipPublisher(membership, rootGroup, groups, signing.hsmMonitor(), trust);
    var settingsWriter = new SettingsWriter(leader(), state(), rootGroup.group().log(), random);
    groups.start(
        peers,
        nodes,
        this::authority,
        settingsWriter,
        () -> {
          gossip.publishGroups();
          ticker.markActive();
        });
    membership.subscribe(MembershipListener.onAnyChange(this::onMembershipChanged));
    var context =
        context(peers, new HolderChannels(membership::members, channels::toNode, relay), nodes);
    return new Joining(context, ports, gossip);
  }

  /// A node that has found its peers, but does not yet accept commands or report itself as ready.
  public final class Joining {
    private final ClusterContext context;
    private final Optional<ClusterPorts> ports;
    private final GossipPublisher gossip;

    private Joining(ClusterContext context, Optional<ClusterPorts> ports, GossipPublisher gossip) {
      this.context = context;
      this.ports = ports;
      this.gossip = gossip;
    }

    public ClusterContext context() {
      return context;
    }

    /// Opens the control port and the Unix socket, and lets the node catch up with its leaders.
    ///
    /// @throws IOException if an address cannot be bound
    public void openControl(ControlServices admin) throws IOException {
      var adminServices = admin.services().stream().map(BindableService::bindService).toList();
      if (ports.isPresent()) {
        ports.get().openControl(context, adminServices, admin.enrolmentHandler(), recovery);
      }
      var local = LocalControlServer.start(options.adminSocket(), trust, adminServices);
      joined = new JoinedNode(ports, gossip, context.peers(), local, admin.warnings());
      lifecycle.enter(NodeState.INITIALIZE);
      startSupervision(context, gossip);
    }
  }

  private void startSupervision(ClusterContext context, GossipPublisher gossip) {
    var peers = context.peers();
    var settingsWriter = context.settingsWriter();

    signing
        .hsmMonitor()
        .start(() -> {
          gossip.publishGroups();
          signing.transferLeadershipWithoutHsm(groups, peers);
        });
    var reconciler = new SettingsReconciler(context, rootGroup.group().editor(), admission, files);
    var supervision = timer.watch(new TaskMonitor("cluster supervision"));
    ticker.start(() -> supervision.run(() -> tick(reconciler, settingsWriter)));
    ticker.pollNow(); // A sole voter is ready at once.

    if (relay.endpoints().isPresent()) {
      var observer = new RouteObserver(relay, peers, groups, context.rootGroup());
      timer.repeatOn(
          "route check",
          workers,
          RouteMonitor.INTERVAL,
          RouteMonitor.INTERVAL,
          () -> routes.update(observer.observe()));
      var names = new NameListFetcher(served, context.holders()::peerPorts);
      timer.repeatOn(
          "name lists", workers, NameListFetcher.INTERVAL, NameListFetcher.INTERVAL, names::run);
    }
    if (!options.isStandalone()) {
      timer.repeatOn(
          "host name check",
          workers,
          Duration.ZERO,
          HostNameMonitor.INTERVAL,
          () -> hostNames.check(peers.liveHosts()));
    }
    var saving = LeaderContact.SAVE_INTERVAL;
    timer.repeatOn("leader contact file", workers, saving, saving, groups::saveLeaderContact);
  }

  /// Returns the gRPC services that this node offers on its peer port.
  private List<ServerServiceDefinition> peerServices(List<BindableService> more) {
    var services = new ArrayList<ServerServiceDefinition>();
    services.add(
        PeerGroupDispatcher.service(number -> groups.get(number).flatMap(LocalGroup::service)));
    services.add(new IssuingKeyService(trust, this::settings).bindService());
    services.add(new RecoveryService(groups, duplicates, workers).bindService());
    var guard = new WitnessRelayFilter(this::settings);
    relay
        .endpoints()
        .ifPresent(endpoints -> {
          services.add(ServerInterceptors.intercept(endpoints.service(), guard));
          services.add(ServerInterceptors.intercept(new NameListService(served), guard));
        });
    more.forEach(service -> services.add(service.bindService()));
    return services;
  }

  private ClusterContext context(
      Peers peers, HolderChannels holders, Function<String, Optional<PeerGrpc.PeerStub>> nodes) {
    IntFunction<Optional<GroupContext>> held =
        number -> groups.get(number).flatMap(LocalGroup::groupContext);
    return new ClusterContext(
        name,
        answersQueries(),
        files,
        options,
        trust,
        this::authority,
        signing.keys(),
        signing.signer(),
        held.apply(0).orElseThrow(),
        peers,
        holders,
        poller,
        held,
        new GroupLeaderClients(held, peers, nodes, timer, workers),
        relay::pheromones,
        workers,
        timer,
        clock,
        random);
  }

  /// Sets the action that runs after this node has opened or dropped a placement group, and after
  /// the result of [#awaitsSettings] has changed.
  public void onGroupsChanged(Runnable action) {
    groups.onChange(action);
  }

  /// See [LocalGroups#awaitsSettings].
  public boolean awaitsSettings() {
    return groups.awaitsSettings();
  }

  private void onMembershipChanged() {
    ticker.markActive();
    groups.all().forEach(held -> held.waits().ifPresent(LiveWaits::check));
    var now = joined;
    if (now != null && !lifecycle.isClosing()) { // a closing node keeps its last relay targets
      relay.updateTargets(now.peers());
    }
  }

  private void tick(SettingsReconciler reconciler, SettingsWriter settingsWriter) {
    var now = joined;
    if (lifecycle.isClosing() || now == null) {
      return;
    }
    if (!lifecycle.isCurrent()) {
      ticker.markActive(); // poll often, to notice at once when the node has caught up
    }
    if (ticker.hasRecentActivity() || ++idleTicks % IDLE_TICKS_PER_PLACEMENT == 0) {
      groups.reconcileMembers();
      reconciler.tick();
    }
    groups.tick();
    lifecycle.update(() -> removal.isRemoved() || isDuplicate());
    groups.reconcile(lifecycle.isCurrent());
    now.gossip().publishGroups();
    relay.updateTargets(now.peers());
    now.ports().ifPresent(ports -> recovery.tick(ports.membership()));
    removal.check(rootGroup.contact());
    duplicates.tick(now.peers(), rootGroup.group().status(), workers, evict);
    keys.enqueue(trust.identity());
    if (lifecycle.isCurrent()) {
      keys.registerPending(name, settingsWriter, workers);
    }
  }

  /// Returns a summary of this node's state in the cluster, or empty before [#join].
  public Optional<ClusterSummary> summary() {
    return Optional.ofNullable(joined)
        .map(now ->
            new ClusterSummaryCollector(now, rootGroup, name, files, trust, clock).collect());
  }

  /// Returns the counts of the edits that were submitted through this node, or empty before
  /// [#join].
  public Optional<EditCounts> edits() {
    return Optional.ofNullable(joined).map(_ -> leader().counts());
  }

  /// Returns whether the HSM for DNSSEC keys works, or empty if no HSM is configured.
  public Optional<Boolean> isHsmAvailable() {
    return signing.isHsmAvailable();
  }

  public Optional<Problem> hsmWarning() {
    return signing
        .hsmMonitor()
        .failure()
        .filter(_ -> admission.role() == Role.PRIMARY)
        .map(reason -> new Problem(ProblemKind.HSM, HsmMonitor.describe(name, reason)));
  }

  /// Returns the problems with host names that do not resolve, and with ports that are not bound.
  public List<Problem> hostNameProblems() {
    return hostNames.problems();
  }

  /// See [LocalGroups#failures].
  public List<TaskFailure> failures() {
    return groups.failures();
  }

  /// Returns the current warnings for the operator, as sentences.
  public List<String> warnings() {
    var now = joined;
    return now == null ? List.of() : now.warnings().get();
  }

  /// Returns whether this node is behind, but only in placement groups in which it finds no leader.
  public boolean lagsWithoutLeader() {
    return groups.lagsWithoutLeader();
  }

  public RouteMonitor routes() {
    return routes;
  }

  /// Returns whether this process is stopping because another process runs as the same node.
  public boolean isDuplicate() {
    return duplicates.isDuplicate();
  }

  public RecoveryFindings recoveryFindings() {
    return new RecoveryFindings(recovery, duplicates, groups, files);
  }

  /// Closes the connections of revoked nodes and administrators. Cheap if there are none.
  public void disconnectRevoked() {
    var now = joined;
    if (now != null) {
      now.ports().ifPresent(ClusterPorts::disconnectRevoked);
    }
  }

  /// Transfers leadership and announces to the other nodes that this node is leaving. The node's
  /// logs continue to receive entries until [#close].
  public void leave() {
    lifecycle.beginClosing();
    groups.saveLeaderContact();
    var now = joined;
    if (now != null) {
      lifecycle.enter(NodeState.DRAINING);
      groups.transferLeadership();
      now.leave(groups, relay);
    }
  }

  /// Closes the logs. Call this after [#leave] and after the last query has been answered, so that
  /// after a restart the node has every edit that its clients have seen in local or relayed
  /// answers.
  @Override
  public void close() {
    groups.close();
    heartbeats.close();
    timer.shutdown();
    channels.close();
    stopWorkers();
  }

  /// Stops the background tasks, so that a running backup cannot write to the data directory after
  /// the node has unlocked the directory.
  private void stopWorkers() {
    workers.shutdownNow();
    try {
      if (!workers.awaitTermination(WORKERS_STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("background tasks did not stop within {} s", WORKERS_STOP_TIMEOUT.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
