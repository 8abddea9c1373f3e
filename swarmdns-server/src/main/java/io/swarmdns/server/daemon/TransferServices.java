package io.swarmdns.server.daemon;

import io.swarmdns.authority.catalog.CatalogScheduler;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.jobs.JobContext;
import io.swarmdns.authority.notify.InheritedSerialJob;
import io.swarmdns.authority.notify.NotifyService;
import io.swarmdns.authority.notify.SecondaryState;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.xfrin.AutoPrimaries;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.authority.xfrout.IxfrSource;
import io.swarmdns.authority.xfrout.XfrResponder;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.cluster.relay.RelayedQueryResponder;
import io.swarmdns.cluster.request.DnsRequestHandler;
import io.swarmdns.cluster.request.UpdateForwardHandler;
import io.swarmdns.cluster.request.UpdateHandler;
import io.swarmdns.server.metrics.RefreshMetrics;
import io.swarmdns.server.metrics.SecondaryMetrics;
import io.swarmdns.server.metrics.SecondarySummary;
import io.swarmdns.server.warning.NodeWarnings;
import java.net.InetAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/// Starts a node's exchanges with other DNS servers: it refreshes zones from primary servers,
/// synchronizes catalog zones, notifies secondary servers, and handles AXFR, IXFR, NOTIFY, UPDATE
/// and TSIG-signed queries. Thread-safe.
final class TransferServices {
  /// A secondary server counts as lagging if it has not transferred a change within this time.
  private static final long BEHIND_MILLIS_MIN = 60_000;

  private final ClusterContext cluster;
  private final RefreshScheduler refresh;
  private final NotifyService notifier;
  private final Optional<DnsRequestHandler> requestHandler;

  TransferServices(
      NodeContext local, OtherDnsServers others, JobContext jobs, Monitoring monitoring) {
    cluster = others.cluster();
    var client = others.client();
    refresh = new RefreshScheduler(jobs, cluster.peers()::channel, client, cluster.clock());
    refresh.start();
    monitoring.addProblem(() -> NodeWarnings.ofPrimaries(refresh.unconfirmed(), Instant.now()));
    monitoring.addMetrics(
        new RefreshMetrics(refresh::counts, refresh::unconfirmed, InstantSource.system()));

    new CatalogScheduler(jobs).start();

    var network =
        new NotifyService.Network(
            client,
            InetAddress::getAllByName,
            new ClusterDnsAddresses(cluster),
            ServerAddress.DNS_PORT);
    notifier = new NotifyService(cluster.state(), jobs.events(), network, cluster.clock());
    if (cluster.answersQueries()) {
      notifier.holdUntil(local.queries().started());
    }
    notifier.start();
    monitoring.addProblem(() -> NodeWarnings.ofSecondaries(secondarySummary()));
    monitoring.addMetrics(new SecondaryMetrics(this::secondarySummary));

    new InheritedSerialJob(jobs, notifier::announce).start();

    requestHandler =
        cluster.answersQueries() ? Optional.of(newRequestHandler(local, others)) : Optional.empty();
  }

  private DnsRequestHandler newRequestHandler(NodeContext local, OtherDnsServers others) {
    var queries = local.queries();
    var served = local.zones().served();
    var responder = new RelayedQueryResponder(queries.newResponder());
    var autoPrimaries =
        new AutoPrimaries(
            cluster.settingsWriter(),
            new ZoneLocator(cluster::settings, cluster.store()),
            others.rrsetClient());
    var updates = new UpdateHandler(cluster::settings, cluster.groups());
    return new DnsRequestHandler(
        served,
        cluster::settings,
        notifier::nameServerAddresses,
        notifier::onTransferRequest,
        new XfrResponder(served.hasher(), ixfrSource(), served::secondsUntilExpiry),
        responder::answer,
        (zone, requester) ->
            refresh.onNotify(zone, requester) || autoPrimaries.onNotify(zone, requester),
        refresh::onRefused,
        updates,
        new UpdateForwardHandler(
            cluster::settings, updates, others.client(), queries.requestCounts()),
        queries.requestCounts(),
        cluster.clock());
  }

  /// Returns the source of IXFR differences, which reads the zone's history. The history is
  /// available only if this node holds the zone's placement group.
  private IxfrSource ixfrSource() {
    return (zone, from, to) -> {
      int number = cluster.settings().placedZone(zone).getGroup();
      var group = cluster.groups().apply(number);
      return group.isEmpty()
          ? Optional.empty()
          : group.get().state().changesBetween(zone, from, to);
    };
  }

  private SecondarySummary secondarySummary() {
    var states = notifier.states();
    var lagging =
        states.stream().filter(state -> state.behindMillis() > BEHIND_MILLIS_MIN).toList();
    return new SecondarySummary(
        lagging.size(),
        states.stream().mapToLong(SecondaryState::zonesBehind).sum(),
        states.stream().mapToLong(SecondaryState::zonesAhead).sum(),
        notifier.sent(),
        notifier.failed(),
        lagging.stream().findFirst());
  }

  RefreshScheduler refresh() {
    return refresh;
  }

  NotifyService notifier() {
    return notifier;
  }

  /// Empty on a witness, which answers no DNS requests.
  Optional<DnsRequestHandler> requestHandler() {
    return requestHandler;
  }
}
