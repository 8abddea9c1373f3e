package io.swarmdns.cluster.relay;

import io.grpc.BindableService;
import io.swarmdns.cluster.status.RelayMetrics;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.routing.pheromone.LoopUtilization;
import io.swarmdns.routing.relay.LocalCopies;
import io.swarmdns.routing.relay.PeerPheromone;
import io.swarmdns.routing.relay.PeerRoutes;
import io.swarmdns.routing.relay.QueryRelay;
import io.swarmdns.routing.relay.RelayPeer;
import io.swarmdns.routing.relay.RelayService;
import io.swarmdns.transport.core.DeferredQuery;
import io.swarmdns.transport.core.Relay;
import io.swarmdns.zone.answer.Responder;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;

/// Both ends of query relaying on a node. The outbound end relays queries from this node's clients
/// to peers that can answer them. The inbound end answers the queries that peers relay to this
/// node. Thread-safe.
public final class RelayEndpoints implements Relay, AutoCloseable {
  private final QueryRelay outbound;
  private final RelayedQueryResponder responder;
  private final RelayService service;
  private volatile List<String> enrolledPeers = List.of();
  private final String region;

  /// @param unprovenPerSecond the rate limit for relaying queries from clients with a possibly
  ///   spoofed address
  /// @param comparedPeers the number of peers that are compared for each query
  /// @param coreShare the share of one processor core that relayed queries may use on this node;
  ///   greater than 0 and at most 1
  public record Options(int unprovenPerSecond, int comparedPeers, double coreShare) {}

  /// @param trust authenticates this node and its peers to each other
  /// @param engine answers the queries from peers; must not be shared
  /// @param timer schedules delayed tasks, which must not block
  public RelayEndpoints(
      ClusterTrust trust,
      Options options,
      Responder engine,
      LoopUtilization direct,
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
    region = engine.region();
    responder = RelayedQueryResponder.ofPeers(engine);
    service = new RelayService(responder, local, options.coreShare(), direct, timer);
  }

  /// Returns the gRPC service to which peers relay queries.
  public BindableService service() {
    return service;
  }

  /// Replaces the set of peers to which queries can be relayed.
  public void peers(Collection<RelayPeer> peers) {
    outbound.peers(peers);
  }

  /// Immediately notifies all peers whether this node is draining.
  public void draining(boolean leaving) {
    service.draining(leaving);
  }

  /// Returns the pheromone weight of the route to each peer.
  public List<PeerPheromone> pheromones() {
    return outbound.pheromones();
  }

  public PeerRoutes routes() {
    return outbound;
  }

  /// Returns the log index of a placement group's newest edit that this node's clients have seen in
  /// recent relayed answers, or -1 if unknown.
  public long seenEdit(int group) {
    return outbound.seenEdit(group);
  }

  /// Sets the peers that have metrics even when the relay has given them up, so that an alert on a
  /// dead peer lasts.
  public void enrolledPeers(Collection<String> names) {
    enrolledPeers = List.copyOf(names);
  }

  public RelayMetrics.Counters counters() {
    var peers = new TreeMap<String, PeerPheromone>();
    enrolledPeers.forEach(name -> peers.put(name, PeerPheromone.unreachable(name)));
    outbound.pheromones().forEach(peer -> peers.put(peer.name(), peer));
    return new RelayMetrics.Counters(
        outbound.counters(), service.counters(), List.copyOf(peers.values()));
  }

  /// Stops accepting queries from peers, and closes the inbound streams.
  public void stopInbound() {
    service.close();
  }

  @Override
  public int unverifiedCapacity() {
    return outbound.unverifiedAllowance();
  }

  @Override
  public void relay(int group, DeferredQuery exchange) {
    var query =
        RelayedQueryResponder.clientQuery(
            exchange.query(), exchange.client(), exchange.isProven(), region, exchange.view());
    outbound.relay(group, query, exchange);
  }

  @Override
  public void close() {
    stopInbound();
    outbound.close();
    responder.close();
  }
}
