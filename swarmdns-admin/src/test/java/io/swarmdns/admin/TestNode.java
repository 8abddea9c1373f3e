package io.swarmdns.admin;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.grpc.util.MutableHandlerRegistry;
import io.swarmdns.admin.backup.NoExternalVaults;
import io.swarmdns.admin.node.StatusSources;
import io.swarmdns.admin.rpc.AdminContext;
import io.swarmdns.admin.rpc.GossipNodeState;
import io.swarmdns.admin.rpc.IssuerStore;
import io.swarmdns.admin.rpc.LocalNodeInfo;
import io.swarmdns.admin.rpc.SteeringState;
import io.swarmdns.authority.alias.AliasJob;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.delegation.ZoneCutService;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.dnssec.ParentSides;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.dnssec.ZoneKeyGenerator;
import io.swarmdns.authority.dnssec.keys.ZoneKeySealer;
import io.swarmdns.authority.edit.EditOutcome;
import io.swarmdns.authority.health.CheckStatus;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.leader.LeaderClient;
import io.swarmdns.authority.leader.PeerGroupDispatcher;
import io.swarmdns.authority.live.ProgressTracker;
import io.swarmdns.authority.notify.NotifyService;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.DeletedZoneSerials;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.cluster.audit.AuditFiles;
import io.swarmdns.cluster.audit.AuditLogger;
import io.swarmdns.cluster.audit.AuditRecorder;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.backup.vault.ReachableVaults;
import io.swarmdns.cluster.health.NodeDrains;
import io.swarmdns.cluster.health.PoolReport;
import io.swarmdns.cluster.stats.NodeStatistics;
import io.swarmdns.cluster.stats.StatisticsFile;
import io.swarmdns.cluster.stats.StatisticsOptions;
import io.swarmdns.peer.channel.Caller;
import io.swarmdns.peer.identity.CertifiedSubject;
import io.swarmdns.peer.identity.ClockSkew;
import io.swarmdns.peer.identity.ClusterCa;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.EditProgress;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.ImportRequest;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.PeerGrpc;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.system.NodeClock;
import io.swarmdns.system.SharedTimer;
import io.swarmdns.system.Sleeper;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.check.ZoneTextLoader;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.steer.AddressGuard;
import io.swarmdns.zone.store.ServedZones;
import io.swarmdns.zone.store.ZoneStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// An in-process node that runs the admin service and the components behind it, on in-memory logs.
/// The test chooses the identity of the caller.
///
/// A second `TestNode` can join the first and share its replica of group 0. Alternatively, each
/// node of a [TestCluster] has its own replicas.
public final class TestNode implements AutoCloseable {
  static final Caller OWNER = new Caller.LocalOwner();

  /// The timeout for all waits. It is generous because the test machine may be slow.
  public static final long TIMEOUT_SECONDS = 120;

  /// The port that counts as the DNS port of the cluster's own nodes.
  static final int OWN_PORT = 5300;

  private static final Metadata.Key<String> NODE =
      Metadata.Key.of("test-node", Metadata.ASCII_STRING_MARSHALLER);

  public final String name;
  public final ZoneStore store;
  public final GroupState state;
  public final TestLog log;
  public final LeaderClient leader;
  public final AdminService service;
  public final ZoneKeyGenerator zoneKeys;
  public final AdminContext context;
  final HandlerComponents components;
  final ZoneTextLoader loader;
  public volatile Optional<AliasJob> aliases = Optional.empty();
  final ClusterCa authority;

  /// The issuing key and certificate that were most recently installed on this node.
  final AtomicReference<PrivateKey> pendingIssuerKey = new AtomicReference<>();

  /// The port used to contact the servers in NS records. It is unused unless a test starts a server
  /// there.
  final int nameServerPort;

  final ProgressTracker board;
  public final Map<String, GossipNodeState> gossip;
  final Map<String, String> liveNodes;
  public volatile Caller caller = OWNER;
  volatile boolean hasIssuerKey = true;
  public volatile Sleeper sleeper = _ -> {};

  /// Receives the server's context of each call.
  volatile Consumer<Context> callListener = _ -> {};

  public final AtomicLong clockAheadMillis;

  volatile ClockSkew clocks = new ClockSkew(Map.of());

  /// Runs whenever a component draws a request ID, and so before each of its requests.
  public volatile Runnable requestListener = () -> {};

  private final SecureRandom random =
      new SecureRandom() {
        @Override
        public void nextBytes(byte[] bytes) {
          requestListener.run();
          super.nextBytes(bytes);
        }
      };
  private final Map<Integer, LeaderClient> remoteLeaders = new ConcurrentHashMap<>();
  private final NameHash hasher = new NameHash(5);
  private final NodeClock clock;
  final TestGroup rootGroup;
  public final Map<Integer, TestGroup> groups = new ConcurrentHashMap<>();
  private final TestCluster cluster;

  /// The services for other nodes.
  public final MutableHandlerRegistry peerServices = new MutableHandlerRegistry();

  private final SharedTimer timer = new SharedTimer();
  public final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final Server server;
  private final GroupEvents events;

  final DirectoryVault vault;

  private final ManagedChannel channel;

  /// TCP enforces the size limits of gRPC messages, but is slower.
  private enum Connection {
    TCP,
    IN_PROCESS
  }

  public TestNode(Path directory) throws Exception {
    this(directory, ClusterCa.found(InstantSource.system()).authority());
  }

  TestNode(Path directory, ClusterCa authority) throws Exception {
    this(
        "n1",
        directory,
        Optional.empty(),
        new TestCluster(authority, new AtomicLong()),
        Connection.TCP);
    enrol("n1", Role.PRIMARY, true);
  }

  /// Creates another node in the cluster of `first`. Each node forwards calls for placement groups
  /// that it does not hold to the other node.
  public TestNode(String name, Path directory, TestNode first) throws Exception {
    this(name, directory, Optional.of(first.rootGroup), first.cluster, Connection.TCP);
    enrol(name, Role.PRIMARY, true);
  }

  /// Starts a node with its own replica of group 0. Does not enrol the node.
  public TestNode(String name, Path directory, TestCluster cluster) throws Exception {
    this(name, directory, Optional.empty(), cluster, Connection.IN_PROCESS);
  }

  private TestNode(
      String name,
      Path directory,
      Optional<TestGroup> shared,
      TestCluster cluster,
      Connection connection)
      throws Exception {
    this.name = name;
    this.cluster = cluster;
    authority = cluster.authority;
    gossip = cluster.gossip;
    clockAheadMillis = cluster.clockAheadMillis;
    clock = new OffsetClock(clockAheadMillis);
    nameServerPort = connection == Connection.TCP ? FreePort.choose() : 0;
    rootGroup =
        shared.isPresent()
            ? shared.get()
            : replica(0, name, new ZoneStore(hasher, new ZoneChecks(hasher)));
    store = rootGroup.store;
    state = rootGroup.state;
    log = rootGroup.log;
    leader = rootGroup.leader;
    state.audit(
        new AuditRecorder(
            AuditFiles.of(directory, 0, 0),
            0,
            name::equals,
            new AuditLogger(timer, System::nanoTime)));
    board = rootGroup.board;
    liveNodes = rootGroup.liveNodes;
    groups.put(0, rootGroup);
    events =
        new GroupEvents(
            state,
            number -> Optional.ofNullable(groups.get(number)).map(group -> group.context),
            () -> false,
            new JobScheduler(timer, workers));
    vault = new DirectoryVault(directory.resolve("backup"));
    zoneKeys =
        new ZoneKeyGenerator(
            state::settings,
            new ZoneKeySealer(
                () ->
                    hasIssuerKey
                        ? Optional.of(authority.issuing().secret(ZoneKeySealer.PURPOSE))
                        : Optional.empty(),
                random),
            clock,
            random);
    var rrsets =
        new RRsetClient(
            new DnsClient(TransferLimits.SMALL, new SystemSockets(List.of()), clock, random));
    var served = new ServedZones(store);
    var drains = new NodeDrains(directory.resolve("drains"), served.steering().health());
    drains.follow(state);
    context =
        new AdminContext(
            name,
            authority.root(),
            rootGroup.context,
            number -> Optional.ofNullable(groups.get(number)).map(group -> group.context),
            this::remoteGroups,
            this::remoteGroups,
            this::remoteGroups,
            node -> Optional.ofNullable(gossip.get(node)),
            zoneKeys,
            new ParentZones(
                new ParentSides(
                    new ZoneLocator(state::settings, store),
                    zone ->
                        Optional.ofNullable(
                                groups.get(state.settings().placedZone(zone).getGroup()))
                            .map(group -> group.context),
                    this::remoteGroups,
                    new DnskeyCheck(state::settings, Map::of, rrsets))),
            new LocalNodeInfo(
                Optional::empty,
                Map::of,
                () -> 0,
                () ->
                    hasIssuerKey
                        ? Optional.of(BackupSigners.of(authority).keys())
                        : Optional.empty(),
                directory,
                () -> 0,
                Optional.empty(),
                new NodeStatistics(
                    served,
                    new StatisticsFile(directory.resolve("statistics"), () -> 0),
                    new StatisticsOptions(1 << 20, List.of(), Set.of()),
                    clock)),
            secondaries(),
            new SteeringState(
                new NoChecks(),
                drains,
                List::of,
                () -> PoolReport.of(List.of(), _ -> Optional.empty()),
                () -> aliases),
            new AddressGuard(List.of(), _ -> false),
            served,
            workers,
            timer,
            clock,
            duration -> sleeper.sleep(duration),
            random);
    loader = new ZoneTextLoader(hasher, clock);
    components =
        new HandlerComponents(
            new StatusSources(List::of, events.scheduler()::status, () -> clocks),
            new IssuerStore() {
              @Override
              public Optional<ClusterCa> authority() {
                return hasIssuerKey ? Optional.of(authority) : Optional.empty();
              }

              @Override
              public X509Certificate ownIssuer() {
                return authority.issuer();
              }

              @Override
              public boolean hasKeys() {
                return hasIssuerKey;
              }

              @Override
              public void addPending(PrivateKey key) {
                pendingIssuerKey.set(key);
              }
            },
            () -> new ReachableVaults(vault, () -> Map.of(name, vault), (_, _) -> true),
            new NoExternalVaults(),
            this::leader,
            events,
            () -> SecondaryTestNodes.refreshScheduler(this).comparer(),
            _ -> List.of(),
            new DnskeyCheck(state::settings, Map::of, rrsets));
    service = new AdminService(context, components);
    peerServices.addService(new ZoneCutService(() -> Optional.of(context.parents())));
    var loopback = InetAddress.getLoopbackAddress();
    var address = InProcessServerBuilder.generateName();
    ServerBuilder<?> builder =
        connection == Connection.TCP
            ? NettyServerBuilder.forAddress(new InetSocketAddress(loopback, 0))
            : InProcessServerBuilder.forName(address);
    server =
        builder
            .intercept(new CallerInterceptor())
            .addService(service)
            .addService(
                PeerGroupDispatcher.service(
                    number -> Optional.ofNullable(groups.get(number)).map(group -> group.peer)))
            .fallbackHandlerRegistry(peerServices)
            .build()
            .start();
    channel =
        connection == Connection.TCP
            ? NettyChannelBuilder.forAddress(new InetSocketAddress(loopback, server.getPort()))
                .usePlaintext()
                .build()
            : InProcessChannelBuilder.forName(address).build();
    cluster.nodes.put(name, this);
  }

  private TestGroup replica(int number, String as, ZoneStore zones) throws IOException {
    return new TestGroup(
        number,
        as,
        zones,
        cluster.logs.getOrDefault(number, new SharedEntries(as)),
        () -> state.settings(),
        node -> peer(number, node),
        clock);
  }

  private Optional<PeerGrpc.PeerStub> peer(int group, String node) {
    return channelTo(node).map(to -> PeerGroupDispatcher.forGroup(group, PeerGrpc.newStub(to)));
  }

  /// Opens and serves this node's replica of one of the cluster's logs.
  public void open(int number) throws IOException {
    var group =
        replica(number, name, new ZoneStore(hasher, new ZoneChecks(hasher), store.epochs()));
    groups.put(number, group);
    context.served().add(number, group.store);
    events.refresh();
  }

  /// Returns a channel whose calls come from this node.
  public Optional<Channel> channelTo(String node) {
    return Optional.ofNullable(cluster.nodes.get(node)).map(other -> asNode(other.channel));
  }

  public JobContext jobContext(JobScheduler scheduler) {
    return new JobContext(
        name,
        context.rootGroup(),
        new GroupEvents(state, context.groups(), () -> false, scheduler),
        context.settings(),
        new ZoneLocks(),
        random);
  }

  /// Runs the cleanup that a real node runs once a minute.
  public void cleanUp() {
    service.maintenance().runOnce();
  }

  /// Returns whether no step of a zone move is due or running.
  public boolean hasNoMoveJob() {
    return events.scheduler().status().stream()
        .filter(job -> job.name().equals("zone moves"))
        .allMatch(job -> job.running() + job.backlog() == 0);
  }

  private Stream<TestNode> others() {
    return cluster.nodes.values().stream().filter(other -> other != this);
  }

  /// Starts a NOTIFY service for the configured secondary servers. Every host name lookup fails.
  private NotifyService secondaries() {
    var secondaries =
        new NotifyService(
            state,
            events,
            new NotifyService.Network(
                new DnsClient(TransferLimits.SMALL, new SystemSockets(List.of()), clock, random),
                host -> {
                  throw new UnknownHostException(host);
                },
                address -> address.port() == OWN_PORT,
                nameServerPort),
            clock);
    secondaries.start();
    return secondaries;
  }

  private LeaderClient leader(int group) {
    var shared = cluster.logs.get(group);
    if (shared != null && !groups.containsKey(group)) {
      return remoteLeaders.computeIfAbsent(
          group,
          _ ->
              LeaderClient.forRemoteGroup(
                  () -> Optional.of(shared.leader()), node -> peer(group, node), timer, workers));
    }
    return Stream.concat(Stream.of(this), others())
        .flatMap(node -> Optional.ofNullable(node.groups.get(group)).stream())
        .findFirst()
        .orElseThrow()
        .leader;
  }

  private List<Channel> remoteGroups(int group) {
    return others()
        .filter(other -> other.groups.containsKey(group))
        .map(other -> asNode(other.channel))
        .toList();
  }

  /// Wraps a channel so that its calls are authenticated as coming from this node.
  Channel asNode(Channel to) {
    var headers = new Metadata();
    headers.put(NODE, name);
    return ClientInterceptors.intercept(to, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /// Returns a channel to another node. Its calls appear to be calls for the given placement group
  /// that this node has forwarded from its Unix socket.
  public Channel forwardingTo(TestNode other, int group) {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("swarmdns-caller", Metadata.ASCII_STRING_MARSHALLER), "local");
    headers.put(Metadata.Key.of("swarmdns-group", Metadata.ASCII_STRING_MARSHALLER), "" + group);
    return ClientInterceptors.intercept(
        asNode(other.channel), MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  public Channel channel() {
    return channel;
  }

  /// Creates a placement group that only this node holds.
  public TestGroup hold(int number) throws Exception {
    var group = replica(number, "n1", new ZoneStore(hasher, new ZoneChecks(hasher)));
    group.state.setDeletedElsewhere(origin ->
        new DeletedZoneSerials(state.settings()).outside(number, origin, Stream.of(state)));
    // Group 0 does not see the other group, like on a node that does not hold that group.
    state.setDeletedElsewhere(
        origin -> new DeletedZoneSerials(state.settings()).outside(0, origin, Stream.of()));
    groups.put(number, group);
    set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.PLACED_GROUP, Integer.toString(number)))
            .setPlacedGroup(PlacedGroup.newBuilder().addNodes(name).setFounded(true))
            .build());
    announce(number);
    return group;
  }

  /// States in gossip that this node serves a group.
  public void announce(int group) {
    updateMetadata(
        name,
        metadata -> metadata.addGroups(GroupPart.newBuilder().setGroup(group).setReady(true)));
  }

  /// The view of a node that runs no health checks.
  private static final class NoChecks implements HealthView {
    @Override
    public Verdict verdict(long id) {
      return Verdict.PENDING;
    }

    @Override
    public Optional<CheckStatus> status(long id) {
      return Optional.empty();
    }

    @Override
    public void subscribe(Consumer<Set<Long>> listener) {}
  }

  private final class CallerInterceptor implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      callListener.accept(Context.current());
      var from = headers.get(NODE);
      return Contexts.interceptCall(
          Context.current().withValue(Caller.KEY, from == null ? caller : node(from)),
          call,
          headers,
          next);
    }
  }

  public AdminGrpc.AdminBlockingStub admin() {
    return AdminGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  public ByteString requestId() {
    byte[] id = new byte[16];
    random.nextBytes(id);
    return ByteString.copyFrom(id);
  }

  /// Returns the caller that an administrator certificate with this name and enrolment ID
  /// identifies.
  public Caller admin(String name, String enrolment) {
    return new Caller.Certified(
        new CertifiedSubject(authority.cluster(), CertifiedSubject.Kind.ADMIN, name, enrolment));
  }

  Caller node(String name) {
    return new Caller.Certified(
        new CertifiedSubject(
            authority.cluster(), CertifiedSubject.Kind.NODE, name, ClusterCa.newEnrolment()));
  }

  public void enrol(String name, Role role, boolean alive) throws Exception {
    if (state.settings().nodes().isEmpty()) {
      var key = Settings.key(Kind.FEATURE_LEVEL, Settings.SINGLETON);
      set(Setting.newBuilder().setKey(key).setFeatureLevel(FeatureLevel.CURRENT).build());
    }
    set(
        Setting.newBuilder()
            .setKey(Settings.key(Kind.NODE, name))
            .setNode(
                EnrolledNode.newBuilder()
                    .setRole(role)
                    .setEnrolledMillis(System.currentTimeMillis())
                    .setEnrolment(
                        ByteString.copyFrom(HexFormat.of().parseHex(ClusterCa.newEnrolment()))))
            .build());
    setGossipState(name, role, alive);
  }

  public void setGossipState(String name, Role role, boolean alive) {
    gossip.put(
        name,
        new GossipNodeState(
            NodeMetadata.newBuilder()
                .setName(name)
                .setFeatureLevel(FeatureLevel.CURRENT)
                .setRole(role)
                .setRegion("eu")
                .setSwarmHost("192.0.2." + name.substring(1))
                .setControlPort(5301)
                .setPeerPort(5302)
                .build(),
            alive,
            System.currentTimeMillis()));
  }

  /// Sets the log peer ID in a node's gossip metadata.
  void setLogPeerId(String name, String peerId) {
    updateMetadata(name, metadata -> metadata.setLogPeerId(peerId));
  }

  /// Sets whether a node's gossip metadata states that zones can follow files on that node.
  public void setFollowsFiles(String name, boolean follows) {
    updateMetadata(name, metadata -> metadata.setFollowsFiles(follows));
  }

  public void updateMetadata(String name, UnaryOperator<NodeMetadata.Builder> change) {
    gossip.computeIfPresent(
        name,
        (_, seen) ->
            new GossipNodeState(
                change.apply(seen.metadata().toBuilder()).build(),
                seen.alive(),
                seen.lastHeardMillis()));
  }

  public EnrolledNode enrolled(String name) {
    return Optional.ofNullable(state.settings().nodes().get(name)).orElseThrow();
  }

  public void set(Setting setting) throws Exception {
    var outcome =
        leader
            .change(
                SettingsChange.newBuilder()
                    .setRequestId(requestId())
                    .setAuthor("test")
                    .addSet(setting)
                    .build())
            .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    if (!(outcome instanceof EditOutcome.Committed)) {
      throw new IllegalStateException(outcome.toString());
    }
  }

  /// Imports a zone file, and returns all replies except the progress reports.
  public List<EditProgress> importText(ImportHeader.Builder header, String text) throws Exception {
    return importWithProgress(header, text).stream()
        .filter(message -> !message.hasImporting())
        .toList();
  }

  public List<EditProgress> importWithProgress(ImportHeader.Builder header, String text)
      throws Exception {
    return send(
        header,
        ByteString.copyFromUtf8(text),
        replies -> AdminGrpc.newStub(channel).import_(replies));
  }

  public List<PlanPiece> plan(ImportHeader.Builder header, String text) throws Exception {
    return send(
        header,
        ByteString.copyFromUtf8(text),
        replies -> AdminGrpc.newStub(channel).planImport(replies));
  }

  public ImportHeader.Builder header(String origin) {
    return ImportHeader.newBuilder().setOrigin(origin).setRequestId(requestId());
  }

  /// Starts a streaming import or plan call.
  @FunctionalInterface
  interface CallOpener<T> {
    StreamObserver<ImportRequest> open(StreamObserver<T> replies);
  }

  public EditProgress importStream(ImportHeader.Builder header, ByteString stream)
      throws Exception {
    return streamReplies(header, stream).getLast();
  }

  public List<EditProgress> streamReplies(ImportHeader.Builder header, ByteString stream)
      throws Exception {
    return send(header.setZoneStream(true), stream, AdminGrpc.newStub(channel)::import_);
  }

  public List<PlanPiece> planStream(ImportHeader.Builder header, ByteString stream)
      throws Exception {
    return send(header.setZoneStream(true), stream, AdminGrpc.newStub(channel)::planImport);
  }

  private <T> List<T> send(ImportHeader.Builder header, ByteString bytes, CallOpener<T> opening)
      throws InterruptedException, TimeoutException, IOException {
    var replies = new ReplyCollector<T>();
    var to = opening.open(replies);
    to.onNext(ImportRequest.newBuilder().setHeader(header).build());

    for (int at = 0; at < bytes.size(); at += 50_000) {
      var piece = bytes.substring(at, Math.min(bytes.size(), at + 50_000));
      to.onNext(ImportRequest.newBuilder().setText(piece).build());
    }
    to.onCompleted();
    return replies.all();
  }

  /// Collects all replies of a streaming call.
  static final class ReplyCollector<T> implements StreamObserver<T> {
    private final List<T> all = new ArrayList<>();
    private final CompletableFuture<List<T>> done = new CompletableFuture<>();

    @Override
    public void onNext(T reply) {
      all.add(reply);
    }

    @Override
    public void onError(Throwable failure) {
      done.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      done.complete(all);
    }

    List<T> all() throws InterruptedException, TimeoutException {
      try {
        return done.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      } catch (ExecutionException e) {
        if (e.getCause() instanceof io.grpc.StatusRuntimeException failure) {
          throw failure;
        }
        throw new IllegalStateException(e);
      }
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
    groups.values().forEach(TestGroup::close);
    timer.shutdownNow();
    workers.shutdown();
  }
}
