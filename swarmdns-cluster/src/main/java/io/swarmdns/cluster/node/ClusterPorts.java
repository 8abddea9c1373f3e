package io.swarmdns.cluster.node;

import io.grpc.ServerServiceDefinition;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.recovery.RecoveryMonitor;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.gossip.membership.DropReason;
import io.swarmdns.gossip.membership.GossipService;
import io.swarmdns.gossip.membership.MembershipSettings;
import io.swarmdns.gossip.membership.SwimMembership;
import io.swarmdns.peer.channel.ChannelCounters;
import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.peer.channel.EventLoops;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.peer.enrolment.EnrolmentHandler;
import io.swarmdns.peer.enrolment.EnrolmentService;
import io.swarmdns.peer.identity.CertificateRenewal;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.SettingKey;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The network ports of a cluster node: the peer port for other nodes, and the control port for
/// administrators and joining machines. A standalone node has neither port. Thread-safe.
final class ClusterPorts implements AutoCloseable {
  private final ClusterOptions options;
  private final ClusterTrust trust;
  private final List<HostPort> seeds;

  /// Started even if the port cannot be bound yet, because a later thread has a low priority.
  private final EventLoops peerLoops = ClusterServer.newPeerLoops();

  private final PortBinder.Port<ClusterServer> peers;
  private final SwimMembership membership;
  private volatile Optional<PortBinder.Port<ClusterServer>> control = Optional.empty();
  private volatile @Nullable CertificateRenewal renewal;

  /// Opens the peer port and starts gossip to find the other nodes.
  ///
  /// @param peerServices the services for peers, in addition to gossip
  /// @throws IOException if the port cannot be bound
  ClusterPorts(
      ClusterOptions options,
      ClusterTrust trust,
      PeerChannels channels,
      MembershipSettings settings,
      List<ServerServiceDefinition> peerServices,
      InstantSource clock)
      throws IOException {
    this.options = options;
    this.trust = trust;
    seeds = settings.seeds();
    var receiver = new GossipService();
    var services = new ArrayList<>(peerServices);
    services.add(receiver.definition());
    peers =
        options
            .binder()
            .bind(options.peerPort(), at -> ClusterServer.peer(at, trust, services, peerLoops));
    membership = SwimMembership.start(settings, trust, receiver, channels, clock);
  }

  /// Returns the gossip membership, which tracks the live nodes.
  SwimMembership membership() {
    return membership;
  }

  /// Opens the control port for administrators and joining machines, and starts the automatic
  /// renewal of the node's certificate.
  ///
  /// @throws IOException if the port cannot be bound
  void openControl(
      ClusterContext context,
      List<ServerServiceDefinition> adminServices,
      EnrolmentHandler handler,
      RecoveryMonitor recovery)
      throws IOException {
    var state = context.state();
    var enrolment =
        new EnrolmentService(
            trust.identity().root(),
            context.authority(),
            handler,
            trust.enrolments(),
            recovery::describe,
            System::nanoTime);
    var services = new ArrayList<>(adminServices);
    services.add(enrolment.definition());
    var port =
        options
            .binder()
            .bind(options.controlPort(), at -> ClusterServer.control(at, trust, services));
    control = Optional.of(port);
    var source = new NodeCertificateSource(context, seeds);
    var started =
        new CertificateRenewal(
            trust, context.files().identity(), source, context.timer(), context.clock());
    renewal = started;
    context.timer().watch(started.monitor());
    started.start();
    context.clock().onStep(started::checkNow);
    state.subscribeSettings((_, changed) -> {
      if (changed.contains(Settings.key(SettingKey.Kind.ISSUER, Settings.SINGLETON))) {
        started.checkNow();
      }
    });
  }

  /// Closes the connections of revoked nodes and administrators. Cheap if there are none.
  void disconnectRevoked() {
    servers().forEach(ClusterServer::closeRevokedCalls);
    membership.removeRevoked();
  }

  /// Returns the servers whose ports are bound.
  private List<ClusterServer> servers() {
    var servers = new ArrayList<ClusterServer>();
    peers.server().ifPresent(servers::add);
    control.flatMap(PortBinder.Port::server).ifPresent(servers::add);
    return servers;
  }

  /// Returns the number of dropped gossip frames, by reason.
  Map<String, Long> drops() {
    var drops = new TreeMap<String, Long>();
    for (var reason : DropReason.values()) {
      drops.put(reason.label(), membership.counters().dropped(reason));
    }
    return drops;
  }

  /// Returns the number of rejected calls and connections, by reason.
  Map<String, Long> refusals() {
    return Map.of(
        "anonymous", total(ChannelCounters::anonymousCalls),
        "revoked", total(ChannelCounters::revokedCalls),
        "surplus", total(ChannelCounters::excessConnections));
  }

  private long total(Function<ChannelCounters, LongAdder> counter) {
    return servers().stream().mapToLong(server -> counter.apply(server.counters()).sum()).sum();
  }

  /// Closes the control port to administrators and joining machines, and stops certificate renewal.
  void closeControl() {
    if (renewal != null) {
      renewal.close();
    }
    control.flatMap(PortBinder.Port::release).ifPresent(ClusterServer::close);
  }

  /// Announces to the other nodes that this node is leaving. Call this after [#closeControl].
  void leave() {
    membership.close();
  }

  /// Closes the peer port.
  @Override
  public void close() {
    peers.release().ifPresent(ClusterServer::close);
    peerLoops.closeAndWait();
  }
}
