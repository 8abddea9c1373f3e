package io.swarmdns.admin.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.swarmdns.admin.TestGroup;
import io.swarmdns.admin.TestNode;
import io.swarmdns.authority.alias.AliasJob;
import io.swarmdns.authority.alias.AliasLookups;
import io.swarmdns.authority.alias.AliasTargetService;
import io.swarmdns.authority.catalog.CatalogScheduler;
import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.client.RRsetClient;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.client.StubResolver;
import io.swarmdns.authority.client.TransferLimits;
import io.swarmdns.authority.delegation.DelegationJob;
import io.swarmdns.authority.dnssec.ClusterSigner;
import io.swarmdns.authority.dnssec.DnskeyCheck;
import io.swarmdns.authority.dnssec.jobs.SigningScheduler;
import io.swarmdns.authority.health.CheckStatus;
import io.swarmdns.authority.health.HealthView;
import io.swarmdns.authority.health.Verdict;
import io.swarmdns.authority.jobs.JobScheduler;
import io.swarmdns.authority.notify.InheritedSerialJob;
import io.swarmdns.authority.ptr.ForwardZoneService;
import io.swarmdns.authority.ptr.PtrJob;
import io.swarmdns.authority.settings.ServedZoneUpdater;
import io.swarmdns.authority.settings.SteeringSettings;
import io.swarmdns.authority.state.DeletedZoneSerials;
import io.swarmdns.authority.state.SizeThresholds;
import io.swarmdns.authority.steer.SteeringJob;
import io.swarmdns.authority.timed.jobs.TimedChangeJob;
import io.swarmdns.authority.xfrin.RefreshScheduler;
import io.swarmdns.authority.xfrout.XfrResponder;
import io.swarmdns.cluster.relay.RelayedQueryResponder;
import io.swarmdns.cluster.request.DnsRequestHandler;
import io.swarmdns.cluster.request.ForwardedRequestService;
import io.swarmdns.cluster.request.RequestMetrics;
import io.swarmdns.cluster.request.UpdateForwardHandler;
import io.swarmdns.cluster.request.UpdateHandler;
import io.swarmdns.cluster.stats.StatisticsService;
import io.swarmdns.proto.RelayedQuery;
import io.swarmdns.proto.RequestAnswer;
import io.swarmdns.proto.RequestsGrpc;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.zone.answer.Batch;
import io.swarmdns.zone.answer.QueryCounters;
import io.swarmdns.zone.answer.QueryTap;
import io.swarmdns.zone.answer.Responder;
import io.swarmdns.zone.answer.ResponderSettings;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/// A [TestNode] with the leader's jobs, the query engine and the handler of DNS requests, connected
/// as in the daemon.
final class ModelNode implements HealthView, AutoCloseable {
  final TestNode node;
  final JobScheduler scheduler;
  final TimedChangeJob timedChanges;
  private final RelayedQueryResponder responder;
  private final List<Consumer<Set<Long>>> healthListeners = new CopyOnWriteArrayList<>();
  private volatile Map<Long, Boolean> health = Map.of();

  /// @param node has opened all its groups
  ModelNode(
      TestNode node, SizeThresholds thresholds, ModelPrimary primary, LongSupplier clockMillis) {
    this.node = node;
    var context = node.context;
    var served = context.served();
    var signer =
        new ClusterSigner(
            context::clusterSettings, node.zoneKeys.sealer(), served.hasher(), context.clock());
    node.groups.forEach((number, group) -> {
      group.state.setThresholds(thresholds);
      connect(number, group, signer);
    });
    node.state.subscribeSettings(new ServedZoneUpdater(served)::onSettingsChanged);
    var statistics = context.nodeInfo().statistics();
    statistics.open();
    statistics.load();
    node.peerServices.addService(new StatisticsService(node.name, statistics, node.workers));
    responder =
        new RelayedQueryResponder(
            new Responder(
                served,
                ResponderSettings.DEFAULT,
                new QueryCounters(),
                QueryTap.NONE,
                statistics.sink()));
    var client =
        new DnsClient(TransferLimits.DEFAULT, primary.sockets(), context.clock(), context.random());
    var requests = requestHandler(client);
    node.peerServices.addService(
        new ForwardedRequestService(context::clusterSettings, () -> requests));
    node.peerServices.addService(
        new AliasTargetService(served, context::clusterSettings, () -> node.aliases));
    node.peerServices.addService(new ForwardZoneService(served, context::clusterSettings));

    scheduler = new JobScheduler(clockMillis, context.timer(), node.workers);
    var jobs = node.jobContext(scheduler);
    var resolver = StubResolver.of(client, List.of(ServerAddress.parse(primary.address())));
    new RefreshScheduler(jobs, _ -> Optional.empty(), client, context.clock()).start();
    new CatalogScheduler(jobs).start();
    new SigningScheduler(
            jobs,
            signer,
            node.zoneKeys,
            context.parents(),
            new DnskeyCheck(context::clusterSettings, Map::of, new RRsetClient(client)))
        .start();
    var aliases =
        new AliasJob(
            new AliasLookups(jobs, served, context.holderChannels(), resolver), context.clock());
    aliases.start();
    node.aliases = Optional.of(aliases);
    new PtrJob(jobs, context.holderChannels()).start();
    new DelegationJob(jobs, context.parents()).start();
    new SteeringJob(jobs, this).start();
    timedChanges = new TimedChangeJob(jobs, context.clock());
    timedChanges.start();
    new InheritedSerialJob(jobs, _ -> {}).start();
  }

  private void connect(int number, TestGroup group, ClusterSigner signer) {
    group.store.signBy(signer);
    group.state.setTextSigner(text -> signer.sign(text, group.store, node.workers));
    group.state.setUploadDirectory(
        node.context.nodeInfo().dataDirectory().resolve("uploads-" + number));
    group.state.setHeldGroups(
        other -> Optional.ofNullable(node.groups.get(other)).map(held -> held.state));
    group.state.setDeletedElsewhere(zone ->
        new DeletedZoneSerials(node.state.settings())
            .outside(
                number,
                zone,
                node.groups.values().stream()
                    .filter(other -> other != group)
                    .map(other -> other.state)));
  }

  private DnsRequestHandler requestHandler(DnsClient client) {
    var context = node.context;
    var updates = new UpdateHandler(context::clusterSettings, context.groups());
    var metrics = new RequestMetrics();
    var transfers =
        new XfrResponder(
            node.store.hasher(),
            (zone, from, to) ->
                group(context.clusterSettings().placedZone(zone).getGroup())
                    .state
                    .changesBetween(zone, from, to),
            ZoneVersion::expireSeconds);
    return new DnsRequestHandler(
        context.served(),
        context::clusterSettings,
        _ -> List.of(),
        _ -> {},
        transfers,
        responder::answer,
        (_, _) -> false,
        (_, _) -> {},
        updates,
        new UpdateForwardHandler(context::clusterSettings, updates, client, metrics),
        metrics,
        context.clock());
  }

  TestGroup group(int number) {
    return Objects.requireNonNull(node.groups.get(number));
  }

  Message query(String name, int type, Model.Client client) throws IOException {
    var query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
    query.addRecord(new OPTRecord(4096, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    return new Message(
        responder
            .answer(
                query.toWire(),
                new ClientAddress(
                    Batch.Transport.TCP, 0, client.address, 1053, "", 0, 0, Optional.empty()),
                Optional.empty())
            .orElseThrow());
  }

  /// Sends an UPDATE, or a transfer request for a zone that fits into one message.
  Message request(Message request, Model.Client client) throws IOException {
    return request(request, client, RelayedQuery.Way.TCP);
  }

  Message request(Message request, Model.Client client, RelayedQuery.Way way) throws IOException {
    var query =
        RelayedQuery.newBuilder()
            .setMessage(ByteString.copyFrom(request.toWire()))
            .setClientLow(client.address)
            .setWay(way);
    var responses = new ArrayList<RequestAnswer>();
    RequestsGrpc.newBlockingStub(node.channelTo(node.name).orElseThrow())
        .answer(query.build())
        .forEachRemaining(responses::add);
    assertEquals(1, responses.size());
    return new Message(responses.getFirst().getMessage().toByteArray());
  }

  /// Reports the results of the health checks, of which one fails and one never ends.
  void reportHealth(String downTarget) {
    var next = new HashMap<Long, Boolean>();
    for (var pool : SteeringSettings.pools(node.state.settings())) {
      pool.check()
          .ifPresent(check ->
              pool.targets().stream()
                  .filter(target -> !target.host().equals(Model.UNCHECKED))
                  .forEach(
                      target -> next.put(check.id(target), !target.host().equals(downTarget))));
    }
    if (!next.equals(health)) {
      health = next;
      node.context.served().steering().health().replace(next);
      healthListeners.forEach(listener -> listener.accept(next.keySet()));
    }
  }

  @Override
  public Verdict verdict(long id) {
    return Optional.ofNullable(health.get(id))
        .map(isUp -> isUp ? Verdict.UP : Verdict.DOWN)
        .orElse(Verdict.PENDING);
  }

  @Override
  public Optional<CheckStatus> status(long id) {
    return Optional.empty();
  }

  @Override
  public void subscribe(Consumer<Set<Long>> listener) {
    healthListeners.add(listener);
  }

  @Override
  public void close() {
    node.close();
    node.workers.close();
    responder.close();
    try {
      node.context.nodeInfo().statistics().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    node.groups.values().forEach(group -> group.state.clear());
    node.store.epochs().collect();
  }
}
