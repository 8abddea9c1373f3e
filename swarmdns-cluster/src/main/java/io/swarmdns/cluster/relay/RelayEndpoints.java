package io.swarmdns.cluster.relay;

import io.grpc.BindableService;
import io.swarmdns.cluster.status.RelayMetrics;
import io.swarmdns.gossip.identity.ClusterTrust;
import io.swarmdns.gossip.relay.ClientQuery;
import io.swarmdns.gossip.relay.LocalCopies;
import io.swarmdns.gossip.relay.PeerPheromone;
import io.swarmdns.gossip.relay.QueryRelay;
import io.swarmdns.gossip.relay.RelayPeer;
import io.swarmdns.gossip.relay.RelayService;
import io.swarmdns.transport.core.ClientAddress;
import io.swarmdns.transport.core.DeferredQuery;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.answer.Responder;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;

/// Both ends of relaying at a node: its own clients' queries go to peers that can answer them, and
/// peers' clients' queries are answered here. Thread-safe.
public final class RelayEndpoints implements Relay, AutoCloseable {
  private final QueryRelay outbound;
  private final RelayedQueryResponder responder;
  private final RelayService service;

  /// @param unprovenPerSecond queries relayed for clients whose address may be forged
  /// @param comparedPeers how many peers are compared for each query
  /// @param coreShare the share of one core that peers' queries may take here; above 0 to 1
  public record Options(int unprovenPerSecond, int comparedPeers, double coreShare) {}

  /// @param trust proves this node, and the peers to it
  /// @param engine answers peers' queries; nobody else uses it
  /// @param timer for delays; nothing that blocks runs there
  public RelayEndpoints(
      ClusterTrust trust,
      Options options,
      Responder engine,
      LocalCopies local,
      ScheduledExecutorService timer)
      throws IOException {
    outbound =
        new QueryRelay(
            trust,
            local,
            options.unprovenPerSecond(),
            options.comparedPeers(),
            new SplittableRandom(new SecureRandom().nextLong()));
    responder = RelayedQueryResponder.ofPeers(engine);
    service = new RelayService(responder, local, options.coreShare(), timer);
  }

  /// What peers call.
  public BindableService service() {
    return service;
  }

  /// The peers that queries can go to from now on.
  public void peers(Collection<RelayPeer> peers) {
    outbound.peers(peers);
  }

  /// Tells all peers at once whether this node is leaving.
  public void draining(boolean leaving) {
    service.draining(leaving);
  }

  /// What is known of the way to each peer.
  public List<PeerPheromone> pheromones() {
    return outbound.pheromones();
  }

  /// The last edit of a placement group that peers have answered with lately; -1 when nothing is
  /// known.
  public long seenEdit(int group) {
    return outbound.seenEdit(group);
  }

  /// What both ends have counted.
  public RelayMetrics.Counters counters() {
    return new RelayMetrics.Counters(
        outbound.counters(), service.counters(), outbound.pheromones());
  }

  /// Takes no more queries of peers, and ends the streams that they come by.
  public void stopInbound() {
    service.close();
  }

  @Override
  public int unverifiedCapacity() {
    return outbound.unverifiedAllowance();
  }

  @Override
  public void relay(int group, DeferredQuery exchange) {
    var client = exchange.client();
    outbound.relay(
        group,
        new ClientQuery(
            exchange.query(), client.high(), client.low(), client.port(), transport(client)),
        exchange);
  }

  private static ClientQuery.Transport transport(ClientAddress client) {
    return switch (client.transport()) {
      case UDP -> ClientQuery.Transport.UDP;
      case TCP -> ClientQuery.Transport.TCP;
      case TLS -> ClientQuery.Transport.TLS;
    };
  }

  @Override
  public void close() {
    stopInbound();
    outbound.close();
    responder.close();
  }
}
