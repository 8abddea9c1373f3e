package io.swarmdns.gossip.membership;

import io.swarmdns.peer.channel.ClusterServer;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.peer.identity.Identity;
import io.swarmdns.peer.identity.TestCluster;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.Role;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A node that runs only gossip membership, on a loopback port.
final class TestNode implements AutoCloseable {
  final Identity identity;
  final ClusterTrust trust;
  final ClusterServer server;
  final PeerChannels channels;
  final SwimMembership membership;
  final List<String> events = new CopyOnWriteArrayList<>();

  private TestNode(
      Identity identity,
      ClusterTrust trust,
      ClusterServer server,
      PeerChannels channels,
      SwimMembership membership) {
    this.identity = identity;
    this.trust = trust;
    this.server = server;
    this.channels = channels;
    this.membership = membership;
  }

  static TestNode start(
      TestCluster swarm, Identity identity, Path directory, int port, HostPort... seeds)
      throws IOException {
    return start(swarm, identity, directory, port, DetectionProfile.LAN, seeds);
  }

  static TestNode start(
      TestCluster swarm,
      Identity identity,
      Path directory,
      int port,
      DetectionProfile profile,
      HostPort... seeds)
      throws IOException {
    ClusterTrust trust = swarm.trust(identity);
    GossipService inlet = new GossipService();
    ClusterServer server =
        ClusterServer.peer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
            trust,
            List.of(inlet.definition()));
    PeerChannels channels = new PeerChannels(trust);
    String name = identity.subject().name();
    HostPort at = new HostPort("127.0.0.1", server.port());
    NodeMetadata self =
        NodeMetadata.newBuilder()
            .setName(name)
            .setRole(Role.PRIMARY)
            .setRegion("r-" + name)
            .setSwarmHost("127.0.0.1")
            .setPeerPort(server.port())
            .setPhase(Phase.CONFIGURE)
            .build();
    SwimMembership membership =
        SwimMembership.start(
            new MembershipSettings(
                self, at, profile, List.of(seeds), directory.resolve(name + ".members.txt")),
            trust,
            inlet,
            channels,
            InstantSource.system());
    TestNode node = new TestNode(identity, trust, server, channels, membership);
    membership.subscribe(
        new MembershipListener() {
          @Override
          public void joined(Member member) {
            node.events.add("joined " + member.name());
          }

          @Override
          public void updated(Member before, Member now) {
            node.events.add("updated " + now.name());
          }

          @Override
          public void left(Member member, Departure why) {
            node.events.add("left " + member.name() + " " + why);
          }
        });
    return node;
  }

  HostPort at() {
    return new HostPort("127.0.0.1", server.port());
  }

  String name() {
    return identity.subject().name();
  }

  boolean sees(String... names) {
    List<String> seen = membership.members().stream().map(Member::name).sorted().toList();
    return seen.equals(List.of(names));
  }

  /// Closes the connections without a leave message, as if the process were killed.
  void kill() {
    server.closeNow();
    channels.close();
  }

  @Override
  public void close() {
    membership.close();
    channels.close();
    server.close();
  }
}
