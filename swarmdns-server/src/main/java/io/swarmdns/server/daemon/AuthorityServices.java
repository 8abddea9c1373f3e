package io.swarmdns.server.daemon;

import io.grpc.BindableService;
import io.grpc.Status;
import io.swarmdns.authority.alias.AliasJob;
import io.swarmdns.authority.alias.AliasLookups;
import io.swarmdns.authority.alias.AliasTargetService;
import io.swarmdns.authority.catalog.CatalogScheduler;
import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.StubResolver;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.dnssec.KnownDs;
import io.swarmdns.authority.dnssec.ParentZones;
import io.swarmdns.authority.dnssec.jobs.SigningScheduler;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.authority.jobs.GroupEvents;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.notify.InheritedSerialJob;
import io.swarmdns.authority.notify.NotifyService;
import io.swarmdns.authority.notify.SecondaryState;
import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.ptr.ForwardZoneService;
import io.swarmdns.authority.ptr.PtrJob;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.steer.DrainExpiryJob;
import io.swarmdns.authority.steer.SteeringJob;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.timed.jobs.TimedChangeJob;
import io.swarmdns.authority.xfrin.AutoPrimaries;
import io.swarmdns.authority.xfrin.NotifyForwarder;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.authority.xfrout.IxfrSource;
import io.swarmdns.authority.xfrout.XfrResponder;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.node.PeerClocks;
import io.swarmdns.cluster.relay.RelayedQueryResponder;
import io.swarmdns.cluster.request.DnsRequestHandler;
import io.swarmdns.cluster.request.ForwardedRequestService;
import io.swarmdns.cluster.request.RequestDispatcher.Handlers;
import io.swarmdns.cluster.request.RequestForwarder;
import io.swarmdns.cluster.request.TransferProxyService;
import io.swarmdns.cluster.request.UpdateForwardHandler;
import io.swarmdns.cluster.request.UpdateHandler;
import io.swarmdns.server.metrics.SecondarySummary;
import io.swarmdns.server.warning.NodeWarnings;
import io.swarmdns.system.TaskFailure;
import io.swarmdns.zone.store.ServedZones;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Runs a node's exchanges with other DNS servers: handles AXFR, IXFR, NOTIFY and UPDATE requests,
/// refreshes zones from primary servers, synchronizes catalog zones and notifies secondary servers.
/// Also starts the DNSSEC signing scheduler and the steering job. Thread-safe.
final class AuthorityServices {
  /// A secondary server counts as lagging if it has not transferred a change within this time.
  private static final long BEHIND_MILLIS_MIN = 60_000;

  private final ClusterNode node;
  private final ServedZones served;
  private final QueryServer queries;
  private final ClientSockets sockets;
  private final StubResolver resolver;
  private volatile Optional<AliasJob> aliases = Optional.empty();
  private final HealthView health;

  private volatile @Nullable DnsRequestHandler handler;
  private volatile Optional<JobScheduler> jobScheduler = Optional.empty();
  private volatile Optional<RefreshScheduler> primaries = Optional.empty();
  private volatile Optional<NotifyService> secondaries = Optional.empty();
  private volatile Optional<SigningScheduler> signing = Optional.empty();
  private volatile Optional<SteeringJob> steering = Optional.empty();
  private volatile Optional<TimedChangeJob> timedChanges = Optional.empty();

  /// @param sourceAddresses the source addresses of requests to other DNS servers; if empty, the
  ///   operating system chooses
  /// @param resolver resolves the targets of ALIAS records
  AuthorityServices(
      ClusterNode node,
      ServedZones served,
      QueryServer queries,
      List<InetAddress> sourceAddresses,
      StubResolver resolver,
      HealthView health) {
    this.health = health;
    this.node = node;
    this.served = served;
    this.queries = queries;
    this.resolver = resolver;
    sockets = new SystemSockets(sourceAddresses);
  }

  /// Returns the gRPC services for other nodes: forwarded DNS requests, lookups of ALIAS targets,
  /// proxied zone transfers and forwarded NOTIFY messages.
  List<BindableService> services() {
    return List.of(
        new ForwardedRequestService(this::settings, this::handler),
        new AliasTargetService(served, this::settings, this::aliases),
        new ForwardZoneService(served, this::settings),
        new TransferProxyService(
            this::settings,
            new DnsClient(
                TransferLimits.DEFAULT, sockets, InstantSource.system(), new SecureRandom())),
        new NotifyForwarder(zone -> primaries.ifPresent(refresh -> refresh.requestRefresh(zone))));
  }

  /// Starts the background jobs and the handling of DNS requests.
  ///
  /// @return the service that sends NOTIFY messages to secondary servers
  NotifyService start(ClusterContext context) {
    var scheduler = new JobScheduler(context.timer(), context.workers());
    jobScheduler = Optional.of(scheduler);
    var events = new GroupEvents(context.state(), context.groups(), scheduler);
    node.onGroupsChanged(events::refresh);
    events.refresh();
    var jobs =
        new JobContext(
            context.name(),
            context.rootGroup(),
            events,
            context.settingsWriter(),
            new ZoneLocks(),
            context.random());
    var client = dnsClient(context);
    var refresh = new RefreshScheduler(jobs, context.peers()::channel, client, context.clock());
    refresh.start();
    primaries = Optional.of(refresh);
    new CatalogScheduler(jobs).start();
    var signer =
        new SigningScheduler(
            jobs,
            context.signer(),
            context.zoneKeys(),
            parentZones(context),
            nameServerKeys(context));
    signer.start();
    signing = Optional.of(signer);
    var aliasJob =
        new AliasJob(
            new AliasLookups(jobs, served, context.holders()::peerPorts, resolver),
            context.clock());
    aliasJob.start();
    aliases = Optional.of(aliasJob);
    new PtrJob(jobs, context.holders()::peerPorts).start();
    var steeredNames = new SteeringJob(jobs, health);
    steeredNames.start();
    new DrainExpiryJob(jobs, context.clock()).start();
    steering = Optional.of(steeredNames);

    new PeerClocks(context).connect();
    var timed = new TimedChangeJob(jobs, context.clock());
    timed.start();
    timedChanges = Optional.of(timed);
    var network =
        new NotifyService.Network(
            client,
            InetAddress::getAllByName,
            new ClusterDnsAddresses(context),
            ServerAddress.DNS_PORT);
    var notifier = new NotifyService(context.state(), events, network, context.clock());
    if (node.answersQueries()) {
      notifier.holdUntil(queries.started());
    }
    notifier.start();
    new InheritedSerialJob(jobs, notifier::announce).start();
    secondaries = Optional.of(notifier);
    open(context, refresh, notifier);
    return notifier;
  }

  Settings settings() {
    return node.state().settings();
  }

  private DnsRequestHandler handler() {
    var created = handler;
    if (created == null) {
      throw Status.UNAVAILABLE.withDescription("this node is starting").asRuntimeException();
    }
    return created;
  }

  /// Starts handling AXFR, IXFR, NOTIFY, UPDATE and TSIG-signed queries. Does nothing on a node
  /// that does not answer DNS queries.
  ///
  /// @param refresh receives the NOTIFY messages from primary servers
  private void open(ClusterContext context, RefreshScheduler refresh, NotifyService notifier) {
    if (!node.answersQueries()) {
      return;
    }
    var responder = new RelayedQueryResponder(queries.newResponder());
    var unknown =
        new AutoPrimaries(
            context.settingsWriter(),
            new ZoneLocator(this::settings, context.store()),
            delegationCheck(context));
    var updates = new UpdateHandler(this::settings, context.groups());
    var created =
        new DnsRequestHandler(
            served,
            this::settings,
            notifier::nameServerAddresses,
            notifier::onTransferRequest,
            new XfrResponder(served.hasher(), ixfrSource(context), served::secondsUntilExpiry),
            responder::answer,
            (zone, requester) ->
                refresh.onNotify(zone, requester) || unknown.onNotify(zone, requester),
            updates,
            new UpdateForwardHandler(
                this::settings, updates, dnsClient(context), queries.requestCounts()),
            queries.requestCounts(),
            context.clock());
    handler = created;
    queries.setHandlers(new Handlers(created, new RequestForwarder(served, context.holders())));
  }

  /// Returns the source of IXFR differences, which reads the zone's history. The history is
  /// available only if this node holds the zone's placement group.
  private static IxfrSource ixfrSource(ClusterContext context) {
    return (zone, from, to) -> {
      int number = context.state().settings().placedZone(zone).getGroup();
      var group = context.groups().apply(number);
      return group.isEmpty()
          ? Optional.empty()
          : group.get().state().changesBetween(zone, from, to);
    };
  }

  /// Returns the check that queries name servers for their DNSKEY records. The check uses
  /// [TransferLimits#SMALL], because an administrator might be waiting for the result.
  DnskeyCheck nameServerKeys(ClusterContext context) {
    return new DnskeyCheck(
        this::settings, new ClusterDnsAddresses(context)::liveAddresses, delegationCheck(context));
  }

  ParentZones parentZones(ClusterContext context) {
    var locator = new ZoneLocator(this::settings, context.store());
    return new ParentZones(
        locator,
        zone ->
            locator.groupOf(zone).stream()
                .mapToObj(context.groups())
                .flatMap(Optional::stream)
                .findFirst(),
        () -> new ClusterDnsAddresses(context).liveAddresses().values(),
        delegationCheck(context));
  }

  private RRsetClient delegationCheck(ClusterContext context) {
    return new RRsetClient(dnsClient(context).withLimits(TransferLimits.SMALL));
  }

  private DnsClient dnsClient(ClusterContext context) {
    return new DnsClient(TransferLimits.DEFAULT, sockets, context.clock(), context.random());
  }

  /// Returns the seconds until the first RRSIG expires in the zones that this node signs; empty if
  /// the node signs no zones.
  OptionalLong signaturesValidSeconds() {
    return signing.map(SigningScheduler::secondsValid).orElse(OptionalLong.empty());
  }

  /// Empty before [#start].
  Optional<AliasJob> aliases() {
    return aliases;
  }

  /// Describes the failing ALIAS records in the placement groups that this node leads.
  List<String> aliasFailures() {
    return aliases.map(AliasJob::failures).orElse(List.of());
  }

  Optional<Problem> steeringWarning() {
    return steering.map(SteeringJob::problems).flatMap(NodeWarnings::ofSteering);
  }

  List<Problem> timedChangeWarnings() {
    return NodeWarnings.ofTimedChanges(
        timedChanges.map(TimedChangeJob::problems).orElse(List.of()));
  }

  List<JobScheduler.JobStatus> jobs() {
    return jobScheduler.map(JobScheduler::status).orElse(List.of());
  }

  List<TaskFailure> failures() {
    return jobScheduler.map(JobScheduler::failures).orElse(List.of());
  }

  /// The zones from which this node answers queries.
  ServedZones served() {
    return served;
  }

  /// Returns the number of signed zones whose DS records break the chain of trust.
  long dsMismatches() {
    return KnownDs.brokenCount(settings());
  }

  /// Returns the scheduler that refreshes zones from primary servers; empty before [#start].
  Optional<RefreshScheduler> refreshScheduler() {
    return primaries;
  }

  /// Returns how far the secondary servers lag behind; empty before [#start].
  Optional<SecondarySummary> secondarySummary() {
    return secondaries.map(notifier -> {
      var states = notifier.states();
      return new SecondarySummary(
          states.stream().filter(state -> state.behindMillis() > BEHIND_MILLIS_MIN).count(),
          states.stream().mapToLong(SecondaryState::zonesBehind).sum(),
          states.stream().mapToLong(SecondaryState::zonesAhead).sum(),
          notifier.sent(),
          notifier.failed(),
          states.stream().filter(state -> state.behindMillis() > BEHIND_MILLIS_MIN).findFirst());
    });
  }
}
