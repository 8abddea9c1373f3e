package io.swarmdns.cluster.node;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.HsmMonitor;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.ZoneKeySealer;
import io.swarmdns.authority.dnssec.hsm.Hsm;
import io.swarmdns.authority.leader.EditCounts;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.leader.PeerGroupDispatcher;
import io.swarmdns.authority.live.LiveWaits;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.cluster.audit.AuditLogger;
import io.swarmdns.cluster.relay.RelayEndpoints;
import io.swarmdns.cluster.status.ClusterSummary;
import io.swarmdns.cluster.status.NodeState;
import io.swarmdns.gossip.channel.LocalControlServer;
import io.swarmdns.gossip.channel.PeerChannels;
import io.swarmdns.gossip.identity.Admission;
import io.swarmdns.gossip.identity.CertificateRenewal;
import io.swarmdns.gossip.identity.ClusterCa;
import io.swarmdns.gossip.identity.ClusterTrust;
import io.swarmdns.gossip.identity.EnrolmentHandler;
import io.swarmdns.gossip.identity.EnrolmentService;
import io.swarmdns.gossip.identity.HostPort;
import io.swarmdns.gossip.identity.PrivateFiles;
import io.swarmdns.gossip.log.LogHealth;
import io.swarmdns.gossip.membership.Member;
import io.swarmdns.gossip.membership.Membership;
import io.swarmdns.gossip.membership.MembershipListener;
import io.swarmdns.gossip.membership.MembershipListener.Departure;
import io.swarmdns.gossip.membership.StandaloneMembership;
import io.swarmdns.gossip.membership.SwimMembership;
import io.swarmdns.gossip.relay.LocalCopies;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.system.AdaptivePoller;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.Freshness;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One node of a swarm: everything but the answering of queries. Its [#open] and [#join] are the
/// table of contents.
///
/// Life cycle, each step by the thread that starts the node: constructed (SETUP: who it is), opened
/// (CONFIGURE: what it has on disk can be answered with), joined (INITIALIZE: it finds the others
/// and catches up), then READY by itself, once it has what was committed when it asked; closed
/// (DRAINING). Thread-safe otherwise.
public final class ClusterNode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);
  private static final Duration WORKERS_STOP_TIMEOUT = Duration.ofSeconds(5);

  /// How often the leader's duties and the node's own phase are looked at.
  private static final AdaptivePoller.Intervals TICK_INTERVALS =
      new AdaptivePoller.Intervals(
          Duration.ofMillis(250), Duration.ofSeconds(1), Duration.ofSeconds(30));

  /// How often a node that starts looks whether it can answer.
  private static final long STARTUP_POLL_MILLIS = 20;

  /// Settings of zones that tell what zones there are.
  private static final Set<SettingKey.Kind> CATALOGS =
      Set.of(SettingKey.Kind.FOLLOWED_CATALOG, SettingKey.Kind.OFFERED_CATALOG);

  /// A leader that was heard longer ago may lead no more. It is heard once a second at least.
  static final Duration LEADER_SILENCE_MAX = Duration.ofSeconds(5);

  private final ClusterFiles files;
  private final ClusterOptions options;
  private final InstantSource clock = InstantSource.system();
  private final SecureRandom random = new SecureRandom();
  private final ClusterTrust trust;
  private final Admission admission;
  private final String name;
  private final LocalGroup rootGroup;
  private final LocalGroups groups;
  private final ServedZones served;
  private final ZoneKeyGenerator zoneKeys;
  private final ClusterSigner signer;
  private final HsmMonitor hsmAvailability;
  private final Consumer<NodeState> stateListener;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("swarm-timer").daemon().factory());
  private final AdaptivePoller ticker = new AdaptivePoller(timer, TICK_INTERVALS);
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final PeerChannels channels;
  private final EnrolledKeys keys;
  private final RemovalHandler removal;
  private final DuplicateNodeGuard duplicates;
  private final Runnable evict;

  private volatile NodeState phase = NodeState.SETUP;
  private volatile @Nullable Running running;
  private volatile boolean closing;
  private volatile Optional<RelayEndpoints> relaying = Optional.empty();
  private volatile Optional<RelayTargets> relayTargets = Optional.empty();

  /// What exists once the node is open and has joined.
  ///
  /// @param ports empty for a node that is alone
  record Running(
      Optional<ClusterPorts> ports,
      Membership membership,
      Peers peers,
      LocalControlServer local,
      Supplier<List<String>> warnings) {}

  /// The zones of a node.
  ///
  /// @param rootStore those of placement group 0
  /// @param served what queries are answered from
  /// @param storeFactory makes an empty store for each further placement group that the node gets
  public record ZoneStores(
      ZoneStore rootStore, ServedZones served, Supplier<ZoneStore> storeFactory) {}

  /// What people and programs ask of a node.
  ///
  /// @param services for administrators, on the control port and on the Unix socket
  /// @param enrolmentHandler decides who may join
  /// @param warnings what needs somebody's attention now
  public record ControlServices(
      List<BindableService> services,
      EnrolmentHandler enrolmentHandler,
      Supplier<List<String>> warnings) {}

  /// Makes what people ask of a node, once it has its parts.
  @FunctionalInterface
  public interface ControlServicesFactory {
    ControlServices create(ClusterContext context);
  }

  /// @param zones nobody else changes them
  /// @param stateListener is told of each phase
  /// @param onEvicted is told once when this node has to end: it was removed, or [#isDuplicate]
  /// @throws IOException when the node's identity cannot be used, with what to do
  public ClusterNode(
      ClusterFiles files,
      ClusterOptions options,
      ZoneStores zones,
      Consumer<NodeState> stateListener,
      Runnable onEvicted)
      throws IOException {
    RemovalHandler.requireNotRemoved(files);
    this.files = files;
    this.options = options;
    this.stateListener = stateListener;
    served = zones.served();
    if (!options.isStandalone()) {
      served.remove(0); // until it is known how old the zones are that are here
    }
    var identity = files.identity().load();
    // The settings in the log have secrets: those of cookies.
    PrivateFiles.makeDirectory(files.log());
    name = identity.subject().name();
    admission = Admission.read(files.identity().path());
    keys = new EnrolledKeys(this::settings);
    trust = new ClusterTrust(identity, keys, clock);
    channels = new PeerChannels(trust);
    var vault =
        new ZoneKeySealer(
            () ->
                trust.identity().issuerKey().map(issuing -> issuing.secret(ZoneKeySealer.PURPOSE)),
            random,
            new Hsm(options.hsm()));
    hsmAvailability = new HsmMonitor(this::settings, vault.hsm(), timer, workers);
    zoneKeys = new ZoneKeyGenerator(this::settings, vault, clock, random);
    signer = new ClusterSigner(this::settings, vault, served.hasher(), clock);
    var context =
        new LocalGroup.Context(
            files,
            options,
            trust,
            admission,
            served,
            this::settings,
            new AuditLogger(timer, System::nanoTime),
            signer,
            new GroupReplica.SharedContext(
                name,
                clock,
                random,
                timer,
                workers,
                ticker::markActive,
                number -> relaying.map(relay -> relay.seenEdit(number)).orElse(-1L)));
    var place = LogLocation.ofRootGroup(files, options, admission, identity.subject().cluster());
    rootGroup = new LocalGroup(place, zones.rootStore(), context);
    groups = new LocalGroups(rootGroup, context, zones.storeFactory());
    evict =
        () -> {
          enter(NodeState.DRAINING);
          onEvicted.run();
        };
    var seeds = announcement().seeds();
    removal = new RemovalHandler(files, trust, seeds, this::settings, clock, workers, evict);
    duplicates =
        new DuplicateNodeGuard(
            files, trust, new HostPort(options.host(), options.peerPort()), seeds, random);
    if (!options.isStandalone()) {
      duplicates.checkAtStart();
    }
  }

  /// This node's name.
  public String name() {
    return name;
  }

  /// Proves this node to others, and others to it.
  public ClusterTrust trust() {
    return trust;
  }

  /// For delays; nothing that blocks runs there.
  public ScheduledExecutorService timer() {
    return timer;
  }

  /// Whether this node answers queries: a witness does not.
  public boolean answersQueries() {
    return admission.role() != Role.WITNESS;
  }

  /// What all nodes agree on.
  public GroupState state() {
    return rootGroup.group().state();
  }

  private Settings settings() {
    return state().settings();
  }

  public NodeState phase() {
    return phase;
  }

  /// The state of the placement groups that this node holds.
  public LocalCopies localCopies() {
    return groups;
  }

  /// Connects the relay to the peers that this node knew when it stopped. To be called before the
  /// first query is accepted: gossip needs seconds to find them.
  public void attachRelay(RelayEndpoints relay) {
    var targets = new RelayTargets(SwimMembership.lastKnownByName(files.members()), relay::peers);
    relayTargets = Optional.of(targets);
    state().subscribeSettings((settings, _) -> targets.enrolled(settings.nodes()));
  }

  /// Brings edits to whoever leads.
  ///
  /// @throws IllegalStateException before [#join]
  public LeaderClient leader() {
    return rootGroup.group().leader();
  }

  /// Issues certificates; empty where this node has no issuing key.
  public Optional<ClusterCa> authority() {
    if (options.isStandalone()) {
      return Optional.empty(); // whom it let in could not reach it
    }
    try {
      var issuing = trust.identity().issuerKey();
      // With a key that was replaced others issue, too: whoever was removed, and kept it.
      return issuing.isPresent() && IssuingKeyService.isCurrent(settings(), issuing.get())
          ? trust.identity().authority(clock)
          : Optional.empty();
    } catch (GeneralSecurityException e) {
      LOG.error("the issuing key cannot be used: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private void enter(NodeState next) {
    phase = next;
    LOG.info("{}", next);
    stateListener.accept(next);
    relaying.ifPresent(relay -> relay.draining(next == NodeState.DRAINING));
    var now = running;
    if (now != null) {
      now.membership.update(
          metadata -> metadata.toBuilder().setPhase(GossipAnnouncement.phase(next)).build());
      rootGroup.waits().ifPresent(LiveWaits::check);
    }
  }

  /// Whether queries can be taken while [#open] reads: see [LocalGroup#serveDuringRestore].
  public boolean serveDuringRestore() throws IOException {
    return rootGroup.serveDuringRestore();
  }

  /// Reads what this node has on disk: afterwards it can be answered with.
  ///
  /// @throws IOException when it cannot go on, with what to do
  public void open() throws IOException {
    enter(NodeState.CONFIGURE);
    if (!options.isStandalone()) {
      served.freshness(Freshness.STARTING);
    }
    rootGroup.open();
    state().subscribeSettings(this::applyZonePlacement);
    state().subscribeSettings(hsmAvailability::onSettingsChanged);
    groups.reconcile(false);
    state().subscribe((_, _) -> groups.reconcile(isCurrent()));
    pollWhileStarting();
  }

  private void pollWhileStarting() {
    if (updateFreshness() == Freshness.STARTING && !closing) {
      var _ = timer.schedule(this::pollWhileStarting, STARTUP_POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /// Looks how the zones here stand against what this node has answered with, and against what the
  /// others have, and tells queries.
  private synchronized Freshness updateFreshness() {
    var worst = groups.freshness();
    // A node that has just joined knows of no zone yet: whatever it is asked for may be one.
    var now = !rootGroup.isServed() ? Freshness.STARTING : closing ? Freshness.BEHIND : worst;
    served.freshness(now);
    return now;
  }

  /// Tells queries which zones lie in other placement groups, and which are not for everybody.
  private void applyZonePlacement(Settings settings, Set<SettingKey> changed) {
    var groupOf = new HashMap<DomainName, Integer>();
    for (var key : changed) {
      if (key.getKind() == SettingKey.Kind.PLACED_ZONE) {
        var origin = DomainName.parse(key.getName());
        var zone = settings.placedZone(origin);
        // One that is being made is not there yet: what encloses it answers until then.
        groupOf.put(origin, zone.getMaker().isEmpty() ? zone.getGroup() : 0);
      }
    }
    if (!groupOf.isEmpty()) {
      served.placed(groupOf);
    }
    if (changed.stream().anyMatch(key -> CATALOGS.contains(key.getKind()))) {
      served.restrict(
          CATALOGS.stream()
              .flatMap(kind -> settings.all(kind).stream())
              .map(setting -> DomainName.parse(setting.getKey().getName()))
              .collect(Collectors.toSet()));
    }
  }

  /// Finds the other nodes, and begins to take part. Comes after [#open].
  ///
  /// @param queries relayed to peers, and by them; empty where this node answers none
  /// @param nodeServices what other nodes ask of this one beside, on the peer port
  /// @param services for people, on the control port and the Unix socket
  /// @throws IOException when an address cannot be had
  public void join(
      Optional<RelayEndpoints> queries,
      List<BindableService> nodeServices,
      ControlServicesFactory services)
      throws IOException {
    relaying = queries;
    var peersLater = new AtomicReference<@Nullable Peers>();
    Function<String, Optional<PeerGrpc.PeerStub>> nodes =
        node -> Optional.ofNullable(peersLater.get()).flatMap(peers -> peers.stub(node));
    rootGroup.join(nodes, this::authority);
    var self = announcement().settings(rootGroup.group().peerId());
    var ports =
        options.isStandalone()
            ? Optional.<ClusterPorts>empty()
            : Optional.of(
                new ClusterPorts(
                    options, trust, channels, self, peerServices(nodeServices), clock));
    var membership =
        ports
            .<Membership>map(ClusterPorts::membership)
            .orElseGet(() -> new StandaloneMembership(self.self()));
    var peers = new Peers(membership, channels, this::settings, clock);
    peersLater.set(peers);
    var settingsWriter = new SettingsWriter(leader(), state(), rootGroup.group().log(), random);
    groups.start(
        peers,
        nodes,
        this::authority,
        settingsWriter,
        () -> {
          publishGroups(membership);
          ticker.markActive();
        });
    membership.subscribe(membershipListener());
    var context = context(peers, nodes);
    var admin = services.create(context);
    var adminServices = admin.services().stream().map(BindableService::bindService).toList();
    if (ports.isPresent()) {
      openControl(ports.get(), context, adminServices, admin.enrolmentHandler());
    }
    var local = LocalControlServer.start(options.adminSocket(), trust, adminServices);
    running = new Running(ports, membership, peers, local, admin.warnings());
    enter(NodeState.INITIALIZE);
    var hsmMonitor = new HsmLeadershipMonitor(hsmAvailability, groups, peers, this::settings);
    hsmAvailability.start(() -> {
      publishGroups(membership);
      hsmMonitor.check();
    });
    var reconciler = new SettingsReconciler(context, rootGroup.group().editor(), admission, files);
    ticker.start(() -> tick(reconciler, settingsWriter));
    long saving = LeaderContact.SAVE_INTERVAL.toSeconds();
    var _ =
        timer.scheduleWithFixedDelay(
            () -> workers.execute(groups::saveLeaderContact), saving, saving, TimeUnit.SECONDS);
  }

  /// What other nodes can ask of this one.
  private List<ServerServiceDefinition> peerServices(List<BindableService> more) {
    var services = new ArrayList<ServerServiceDefinition>();
    services.add(
        PeerGroupDispatcher.service(number -> groups.get(number).flatMap(LocalGroup::service)));
    services.add(new IssuingKeyService(trust, this::settings).bindService());
    services.add(new RecoveryService(groups, duplicates, workers).bindService());
    relaying.ifPresent(relay -> services.add(relay.service().bindService()));
    more.forEach(service -> services.add(service.bindService()));
    return services;
  }

  private ClusterContext context(Peers peers, Function<String, Optional<PeerGrpc.PeerStub>> nodes) {
    IntFunction<Optional<GroupContext>> held =
        number -> groups.get(number).flatMap(LocalGroup::groupContext);
    return new ClusterContext(
        name,
        files,
        options,
        trust,
        this::authority,
        zoneKeys,
        signer,
        held.apply(0).orElseThrow(),
        peers,
        held,
        new GroupLeaderClients(held, peers, nodes, timer, workers),
        () -> relaying.map(RelayEndpoints::pheromones).orElseGet(List::of),
        workers,
        timer,
        clock,
        random);
  }

  /// Opens what administrators and machines that join talk to.
  private void openControl(
      ClusterPorts ports,
      ClusterContext context,
      List<ServerServiceDefinition> adminServices,
      EnrolmentHandler handler)
      throws IOException {
    var enrolment =
        new EnrolmentService(
            this::authority, handler, enrolled -> settings().isRevoked(enrolled), System::nanoTime);
    var services = new ArrayList<>(adminServices);
    services.add(enrolment.definition());
    ports.openControl(
        services,
        new CertificateRenewal(
            trust, files.identity(), new NodeCertificateSource(context), timer, clock));
    state()
        .subscribeSettings((_, changed) -> {
          if (changed.contains(Settings.key(Kind.ISSUER, Settings.SINGLETON))) {
            ports.renewSoon();
          }
        });
  }

  private GossipAnnouncement announcement() {
    return new GossipAnnouncement(name, options, admission, files.members());
  }

  private MembershipListener membershipListener() {
    return new MembershipListener() {
      @Override
      public void joined(Member member) {
        check();
      }

      @Override
      public void updated(Member before, Member now) {
        check();
      }

      @Override
      public void left(Member member, Departure why) {
        check();
      }

      private void check() {
        ticker.markActive();
        groups.all().forEach(held -> held.waits().ifPresent(LiveWaits::check));
        updateRelayTargets();
      }
    };
  }

  private void tick(SettingsReconciler reconciler, SettingsWriter settingsWriter) {
    var now = running;
    if (closing || now == null) {
      return;
    }
    if (!isCurrent()) {
      ticker.markActive(); // it may have caught up at any time
    }
    try {
      groups.tick();
      reconciler.tick();
      updatePhase(updateFreshness());
      groups.reconcile(isCurrent());
      publishGroups(now.membership);
      updateRelayTargets();
      removal.check(rootGroup.contact());
      duplicates.tick(now.peers, rootGroup.group().status(), workers, evict);
      keys.enqueue(trust.identity());
      if (isCurrent()) {
        keys.registerPending(name, settingsWriter, workers);
      }
    } catch (RuntimeException e) {
      LOG.error("the node's duties", e); // and again at the next tick
    }
  }

  /// Whether this node has caught up since it began.
  private boolean isCurrent() {
    return phase == NodeState.READY || phase == NodeState.DRAINING;
  }

  /// Tells the other nodes which part this one has in the logs, and how it can take edits.
  private void publishGroups(Membership membership) {
    var group = rootGroup.group();
    var context = groups.gossipStates();
    membership.update(metadata ->
        metadata.toBuilder()
            .setLogPeerId(group.peerId())
            .clearGroups()
            .addAllGroups(context)
            .clearDeviceGroups()
            .addAllDeviceGroups(hsmAvailability.usableGroups())
            .setDiskFull(group.status().health() instanceof LogHealth.DiskShortage)
            .setIssuer(trust.identity().certificate().getIssuerX500Principal().getName())
            .build());
  }

  /// Tells who can answer what this node cannot.
  private void updateRelayTargets() {
    var now = running;
    if (now != null && !closing) { // else the way out stays as it was
      relayTargets.ifPresent(targets -> targets.gossiped(now.peers::relayPeers));
    }
  }

  /// READY, once this node has what was committed when it asked; DRAINING, when it was told to;
  /// INITIALIZE again when that is taken back: it may have missed something, and is READY at once
  /// if it has not. So it is when others have had for a while what this node has not, and when it
  /// has begun anew with an empty log.
  private void updatePhase(Freshness freshness) {
    var enrolled = Optional.ofNullable(settings().nodes().get(name));
    boolean draining = enrolled.filter(EnrolledNode::getDraining).isPresent();
    boolean ready = freshness == Freshness.CURRENT && rootGroup.isReady();
    // A founder has caught up with its empty log before it has committed the founding change.
    boolean founded = !settings().nodes().isEmpty() && settings().awaitedFounders() == 0;
    if (draining && phase == NodeState.READY) {
      enter(NodeState.DRAINING);
    } else if (phase == NodeState.DRAINING
        && enrolled.isPresent()
        && !draining
        && !closing
        && !removal.isRemoved()
        && !isDuplicate()) {
      enter(NodeState.INITIALIZE);
    } else if (phase == NodeState.READY && !ready) {
      LOG.warn("this node may lack edits that the others have: they are asked first");
      enter(NodeState.INITIALIZE);
    } else if (phase == NodeState.INITIALIZE && ready && founded) {
      relayTargets.ifPresent(RelayTargets::started);
      enter(NodeState.READY);
    }
  }

  /// How this node is as a part of its swarm; empty before it has joined.
  public Optional<ClusterSummary> summary() {
    return Optional.ofNullable(running)
        .map(now ->
            new ClusterSummaryCollector(now, rootGroup, name, files, trust, clock).collect());
  }

  /// The edits that came by this node; empty before it has joined.
  public Optional<EditCounts> edits() {
    return Optional.ofNullable(running).map(_ -> leader().counts());
  }

  /// Whether the device for keys of zones works; empty where this node has none.
  public Optional<Boolean> isHsmAvailable() {
    var hsm = zoneKeys.sealer().hsm();
    return hsm.isConfigured() ? Optional.of(hsm.warning().isEmpty()) : Optional.empty();
  }

  /// What needs somebody's attention, as sentences.
  public List<String> warnings() {
    var now = running;
    return now == null ? List.of() : now.warnings.get();
  }

  /// Whether this process ends because another one runs as the same node.
  public boolean isDuplicate() {
    return duplicates.isDuplicate();
  }

  /// The address of a second process that has recently authenticated as this node.
  public Optional<String> recentDuplicate() {
    return duplicates.recentDuplicate();
  }

  /// The reports of changes that the cluster has lost after a disk rollback.
  public List<Path> lostChanges() {
    return LostChangesReport.reports(files.lostChanges());
  }

  /// Ends connections of those that were revoked. Cheap when nobody was.
  public void disconnectRevoked() {
    var now = running;
    if (now != null) {
      now.ports.ifPresent(ClusterPorts::disconnectRevoked);
    }
  }

  /// Hands leadership over and tells the others that this node leaves. Its log still follows.
  public void leave() {
    closing = true;
    var _ = updateFreshness(); // the others go on without this node
    groups.saveLeaderContact();
    var now = running;
    if (now != null) {
      enter(NodeState.DRAINING);
      groups.transferLeadership();
      now.local.close();
      now.ports.ifPresent(ClusterPorts::closeControl);
      groups.stopProgressReports();
      now.ports.ifPresent(ClusterPorts::leave);
      relaying.ifPresent(RelayEndpoints::stopInbound);
      now.ports.ifPresent(ClusterPorts::close);
    }
  }

  /// Closes the logs. Comes after [#leave], and after the last answer: whatever queries were
  /// answered with, here or by others, this node has it when it is started again.
  @Override
  public void close() {
    groups.close();
    timer.shutdownNow();
    channels.close();
    stopWorkers();
  }

  /// A backup in progress must not write to the data directory after its lock is released.
  private void stopWorkers() {
    workers.shutdownNow();
    try {
      if (!workers.awaitTermination(WORKERS_STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("background work has not stopped after {} s", WORKERS_STOP_TIMEOUT.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
