package io.swarmdns.server.daemon;

import io.grpc.BindableService;
import io.grpc.Status;
import io.swarmdns.authority.catalog.CatalogScheduler;
import io.swarmdns.authority.catalog.CatalogContext;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.tsig.TsigSharedKey;
import io.swarmdns.authority.notify.NotifyService;
import io.swarmdns.authority.notify.NotifyClient;
import io.swarmdns.authority.notify.SecondaryState;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.ClientSockets;
import io.swarmdns.authority.client.SystemSockets;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.dnssec.SigningScheduler;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.authority.xfrout.IxfrSource;
import io.swarmdns.authority.xfrout.XfrResponder;
import io.swarmdns.authority.xfrin.AutoPrimaries;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.update.UpdateForwarder;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.xfrin.NotifyForwarder;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.gossip.relay.RelayedQueryHandler.Outcome;
import io.swarmdns.gossip.relay.ClientQuery;
import io.swarmdns.transport.core.Client;
import io.swarmdns.server.observe.SecondarySummary;
import io.swarmdns.cluster.relay.RelayedQueryResponder;
import io.swarmdns.cluster.request.TransferProxyService;
import io.swarmdns.cluster.request.UpdateForwardHandler;
import io.swarmdns.cluster.request.RequestForwarder;
import io.swarmdns.cluster.request.DnsRequestHandler;
import io.swarmdns.cluster.request.ForwardedRequestService;
import io.swarmdns.cluster.request.RequestDispatcher.Handlers;
import io.swarmdns.cluster.request.UpdateHandler;
import io.swarmdns.cluster.node.ClusterNode;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.zone.store.ServedZones;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// What a node has to do with other DNS servers, once it has its parts: answers their requests,
/// asks primaries, has what catalogs list, and tells secondaries. Thread-safe.
final class OtherServers {
  /// What a transfer may take before a secondary counts as behind.
  private static final long BEHIND_MILLIS_MIN = 60_000;

  private final ClusterNode member;
  private final ServedZones served;
  private final QueryServer queries;
  private final ClientSockets sockets;
  private final ZoneLocks turns = new ZoneLocks();
  private volatile @Nullable DnsRequestHandler desk;
  private volatile Optional<RefreshScheduler> primaries = Optional.empty();
  private volatile Optional<NotifyService> secondaries = Optional.empty();
  private volatile Optional<SigningScheduler> signing = Optional.empty();

  /// @param sourceAddresses where this node's messages to them come from; none: the system chooses
  OtherServers(
      ClusterNode member,
      ServedZones served,
      QueryServer queries,
      List<InetAddress> sourceAddresses) {
    this.member = member;
    this.served = served;
    this.queries = queries;
    sockets = new SystemSockets(sourceAddresses);
  }

  /// What other nodes ask for their clients, and tell of primaries.
  List<BindableService> services() {
    return List.of(
        new ForwardedRequestService(this::settings, this::desk),
        new TransferProxyService(
            this::settings,
            new DnsClient(
                TransferLimits.DEFAULT, sockets, InstantSource.system(), new SecureRandom())),
        new NotifyForwarder(zone -> primaries.ifPresent(watch -> watch.requestRefresh(zone))));
  }

  /// Begins.
  ///
  /// @return what tells secondaries
  NotifyService start(ClusterContext parts) {
    var asked = primaries(parts);
    asked.start();
    primaries = Optional.of(asked);
    catalogs(parts).start();
    var watch = signing(parts);
    watch.start();
    signing = Optional.of(watch);
    open(parts, asked);
    var told = secondaries(parts);
    told.start();
    secondaries = Optional.of(told);
    return told;
  }

  private Settings settings() {
    return member.state().settings();
  }

  private DnsRequestHandler desk() {
    var made = desk;
    if (made == null) {
      throw Status.UNAVAILABLE.withDescription("this node is starting").asRuntimeException();
    }
    return made;
  }

  /// Takes requests that are more than a question.
  ///
  /// @param asked hears what primaries say of their zones
  private void open(ClusterContext parts, RefreshScheduler asked) {
    if (!member.answersQueries()) {
      return;
    }
    var questions = new RelayedQueryResponder(queries.engine());
    var unknown =
        new AutoPrimaries(
            parts.settingsWriter(), new ZoneLocator(this::settings, parts.store()), smallQuestions(parts));
    var updates = new UpdateHandler(this::settings, parts.groups());
    var made =
        new DnsRequestHandler(
            served,
            this::settings,
            new XfrResponder(served.hasher(), differences(parts)),
            (message, client) -> answer(questions, message, client),
            (zone, asker) -> asked.onNotify(zone, asker) || unknown.onNotify(zone, asker),
            updates,
            new UpdateForwardHandler(
                this::settings, updates, new UpdateForwarder(line(parts)), queries.requestCounts()),
            queries.requestCounts(),
            parts.clock());
    desk = made;
    queries.take(new Handlers(made, new RequestForwarder(served, parts.peers()::holderChannels)));
  }

  /// What has changed in a zone is known where it is held.
  private static IxfrSource differences(ClusterContext parts) {
    return (zone, from, to) -> {
      int number = parts.state().settings().placedZone(zone).getGroup();
      var group = parts.groups().apply(number);
      return group.isEmpty()
          ? Optional.empty()
          : group.get().state().changesBetween(zone, from, to);
    };
  }

  private static Optional<byte[]> answer(RelayedQueryResponder questions, byte[] message, Client client) {
    var way = ClientQuery.Transport.valueOf(client.transport().name());
    var query = new ClientQuery(message, client.high(), client.low(), client.port(), way);
    return questions.answer(List.of(query)).getFirst() instanceof Outcome.Answer(byte[] answer)
        ? Optional.of(answer)
        : Optional.empty();
  }

  private NotifyService secondaries(ClusterContext parts) {
    var line =
        new NotifyClient(
            key -> TsigSharedKey.of(parts.state().settings(), key),
            sockets,
            parts.clock(),
            parts.random());
    return new NotifyService(
        parts.state(),
        parts.groups(),
        new NotifyService.Network(
            line, InetAddress::getAllByName, new OwnServers(parts), ServerAddress.DNS_PORT),
        parts.clock(),
        parts.timer(),
        parts.workers());
  }

  /// Keeps the zones that come from other servers.
  private RefreshScheduler primaries(ClusterContext parts) {
    return new RefreshScheduler(
        new RefreshScheduler.RefreshContext(
            parts.name(),
            parts.rootGroup(),
            parts.groups(),
            parts.peers()::channel,
            parts.workers(),
            parts.timer()),
        parts.settingsWriter(),
        line(parts),
        turns);
  }

  /// Asks name servers about keys while somebody waits for it.
  DnskeyCheck keysAtServers(ClusterContext parts) {
    return new DnskeyCheck(this::settings, new OwnServers(parts)::living, smallQuestions(parts));
  }

  private RRsetClient smallQuestions(ClusterContext parts) {
    return new RRsetClient(
        new DnsClient(TransferLimits.SMALL, sockets, parts.clock(), parts.random()));
  }

  private DnsClient line(ClusterContext parts) {
    return new DnsClient(TransferLimits.DEFAULT, sockets, parts.clock(), parts.random());
  }

  /// Keeps zones signed.
  private SigningScheduler signing(ClusterContext parts) {
    return new SigningScheduler(
        new SigningScheduler.SigningContext(
            parts.rootGroup(), parts.groups(), parts.workers(), parts.timer()),
        parts.settingsWriter(),
        parts.signer(),
        parts.zoneKeys(),
        new RRsetClient(line(parts)),
        turns,
        keysAtServers(parts));
  }

  /// Keeps the zones that catalogs list.
  private static CatalogScheduler catalogs(ClusterContext parts) {
    return new CatalogScheduler(
        new CatalogContext(
            parts.rootGroup(),
            parts.groups(),
            parts.settingsWriter(),
            parts.workers(),
            parts.timer(),
            parts.random()));
  }

  /// Until the first signature ends in the zones that this node keeps signed; empty without any.
  OptionalLong signaturesValidSeconds() {
    return signing.map(SigningScheduler::secondsValid).orElse(OptionalLong.empty());
  }

  /// What asks primaries; empty until the node has its parts.
  Optional<RefreshScheduler> primaryWatch() {
    return primaries;
  }

  /// How far secondaries are; empty until it is known.
  Optional<SecondarySummary> secondarySummary() {
    return secondaries.map(told -> {
      var states = told.states();
      return new SecondarySummary(
          states.stream().filter(state -> state.behindMillis() > BEHIND_MILLIS_MIN).count(),
          states.stream().mapToLong(SecondaryState::zonesBehind).sum(),
          told.sent(),
          told.failed());
    });
  }
}
