package io.swarmdns.cluster.node;

import io.swarmdns.cluster.clock.ClockSkewMonitor;
import io.swarmdns.cluster.recovery.RecoveryMonitor;
import io.swarmdns.peer.channel.PeerPoller;
import io.swarmdns.peer.enrolment.NodeStatusClient;
import io.swarmdns.peer.identity.HostPort;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Reads the clocks of the other nodes, for the [ClockSkewMonitor] and the majority time.
public record PeerClocks(ClusterContext context) {
  /// Creates a monitor for all members of the log of group 0, including members that are
  /// unreachable on their other ports.
  public ClockSkewMonitor newSkewMonitor() {
    var poller = context.poller();
    var identity = context.trust().identity();
    var standing = new NodeStatusClient(identity, context.clock());
    return new ClockSkewMonitor(
        context.name(),
        this::controlPorts,
        control ->
            offset(poller, control, context.clock())
                .or(() -> poller.connect(() -> standing.clock(control))),
        context.workers());
  }

  private static Optional<NodeStatusClient.ClockOffset> offset(
      PeerPoller poller, HostPort control, InstantSource clock) {
    long sentMillis = clock.millis();
    var reply = poller.ping(control).filter(peer -> peer.message().getTimeMillis() != 0);
    long middleMillis = (sentMillis + clock.millis()) / 2;
    return reply.map(peer ->
        new NodeStatusClient.ClockOffset(
            peer.node(), Duration.ofMillis(peer.message().getTimeMillis() - middleMillis)));
  }

  List<HostPort> controlPorts() {
    if (context.options().isStandalone()) {
      return List.of();
    }
    var own = new HostPort(context.options().host(), context.options().controlPort());
    return context.log().status().members().stream()
        .flatMap(member -> RecoveryMonitor.controlAddress(member).stream())
        .filter(control -> !control.equals(own))
        .toList();
  }

  /// Makes this node's clock consult the other nodes.
  public void connect() {
    var monotonic = context.clock().monotonic();
    context.clock().setOtherClocks(() -> readOffsets(monotonic));
  }

  /// A reply counts from its arrival, so the network's delay can only make a clock appear late.
  private List<Long> readOffsets(InstantSource monotonic) {
    var poller = context.poller();
    var live =
        controlPorts().stream()
            .filter(poller::isConnected)
            .limit(ClockSkewMonitor.POLLED_NODES_MAX)
            .toList();
    return PeerPoller.callAll(
        live,
        control ->
            poller
                .ping(control)
                .map(reply -> reply.message().getTimeMillis())
                .filter(millis -> millis != 0)
                .map(millis -> millis - monotonic.millis()));
  }
}
