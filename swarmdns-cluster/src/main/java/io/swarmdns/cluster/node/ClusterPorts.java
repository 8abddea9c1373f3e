package io.swarmdns.cluster.node;

import io.grpc.ServerServiceDefinition;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.cluster.recovery.RecoveryMonitor;
import io.swarmdns.cluster.storage.ClusterOptions;
import io.swarmdns.gossip.membership.DropReason;
import io.swarmdns.gossip.membership.GossipService;
import io.swarmdns.gossip.membership.MembershipSettings;
import io.swarmdns.gossip.membership.SwimMembership;
import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.peer.channel.PeerChannels;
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
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The network ports of a cluster node: the peer port for other nodes, and the control port for
/// administrators and joining machines. A standalone node has neither port. Thread-safe.
final class ClusterPorts implements AutoCloseable {
  private final ClusterOptions options;
  private final ClusterTrust trust;
  private final List<HostPort> seeds;
  private final ClusterServer peers;
  private final SwimMembership membership;
  private volatile @Nullable ClusterServer control;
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
    peers = ClusterServer.peer(options.peerAddress(), trust, services);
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
    control = ClusterServer.control(options.controlAddress(), trust, services);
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
    peers.closeRevokedCalls();
    if (control != null) {
      control.closeRevokedCalls();
    }
    membership.removeRevoked();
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
    var atPeers = peers.counters();
    var atControl = Objects.requireNonNull(control, "the control port is not open").counters();
    return Map.of(
        "anonymous", atPeers.anonymousCalls().sum() + atControl.anonymousCalls().sum(),
        "revoked", atPeers.revokedCalls().sum() + atControl.revokedCalls().sum(),
        "surplus", atPeers.excessConnections().sum() + atControl.excessConnections().sum());
  }

  /// Closes the control port to administrators and joining machines, and stops certificate renewal.
  void closeControl() {
    if (renewal != null) {
      renewal.close();
    }
    if (control != null) {
      control.close();
    }
  }

  /// Announces to the other nodes that this node is leaving. Call this after [#closeControl].
  void leave() {
    membership.close();
  }

  /// Closes the peer port.
  @Override
  public void close() {
    peers.close();
  }
}
