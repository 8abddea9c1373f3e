package io.swarmdns.cluster.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.gossip.membership.Member;
import io.swarmdns.gossip.membership.Membership;
import io.swarmdns.gossip.membership.MembershipListener;
import io.swarmdns.gossip.membership.MembershipListener.Departure;
import io.swarmdns.peer.channel.PeerChannels;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.GroupPart;
import io.swarmdns.proto.LogEntry;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.Phase;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.Setting;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.proto.SettingsChange;
import io.swarmdns.routing.relay.RelayPeer;
import io.swarmdns.zone.check.ZoneChecks;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.store.ZoneStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeersTest {
  @TempDir Path directory;
  private Instant now = Instant.ofEpochSecond(1_000_000);

  /// A [Membership] in which the test adds and removes the other nodes.
  private static final class FakeMembership implements Membership {
    final List<Member> members = new ArrayList<>();
    final List<MembershipListener> listeners = new ArrayList<>();

    @Override
    public NodeMetadata self() {
      return NodeMetadata.newBuilder().setName("n1").build();
    }

    @Override
    public void update(UnaryOperator<NodeMetadata> change) {}

    @Override
    public Collection<Member> members() {
      return members;
    }

    @Override
    public void subscribe(MembershipListener listener) {
      listeners.add(listener);
    }

    /// Adds a node that serves group 0 and the given group.
    void join(String name, int group) {
      var said =
          NodeMetadata.newBuilder()
              .setName(name)
              .setRole(Role.PRIMARY)
              .setPhase(Phase.READY)
              .setSwarmHost("127.0.0.1")
              .setPeerPort(7531)
              .addGroups(GroupPart.newBuilder().setGroup(group).setReady(true))
              .build();
      var member =
          new Member(
              name, "00", 1, new HostPort("127.0.0.1", 7531), said, Instant.ofEpochSecond(1));
      members.add(member);
      listeners.forEach(listener -> listener.joined(member));
    }

    void lose(String name) {
      var gone = members.stream().filter(member -> member.name().equals(name)).findFirst().get();
      members.remove(gone);
      listeners.forEach(listener -> listener.left(gone, Departure.DEAD));
    }

    @Override
    public void close() {}
  }

  /// Returns settings with three nodes, and two placement groups in addition to group 0.
  private static Settings settings() {
    var hasher = new NameHash(5);
    var store = new ZoneStore(hasher, new ZoneChecks(hasher));
    var state = new GroupState(store, new ProposedVersions(store));
    var change = SettingsChange.newBuilder();
    for (String node : List.of("n1", "n2", "n3")) {
      change.addSet(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.NODE, node))
              .setNode(EnrolledNode.newBuilder().setRole(Role.PRIMARY)));
    }
    for (String group : List.of("1", "2")) {
      change.addSet(
          Setting.newBuilder()
              .setKey(Settings.key(Kind.PLACED_GROUP, group))
              .setPlacedGroup(PlacedGroup.getDefaultInstance()));
    }
    state.apply(
        1,
        0,
        LogEntry.newBuilder()
            .setFormat(FeatureLevel.CURRENT)
            .setSettings(change)
            .build()
            .toByteArray());
    return state.settings();
  }

  private static Map<String, Set<Integer>> groups(Peers peers) {
    return peers.relayPeers().stream()
        .collect(Collectors.toMap(RelayPeer::name, RelayPeer::groups));
  }

  @Test
  void aLostPeerRemainsARelayTargetForTenMinutes() throws Exception {
    var files = new ClusterFiles(Files.createDirectory(directory.resolve("data")));
    ClusterFounder.found(
        files, "n1", directory.resolve("root.key"), directory.resolve("admin.pem"));
    var trust = new ClusterTrust(files.identity().load(), _ -> false, InstantSource.system());
    var settings = settings();
    try (var others = new FakeMembership();
        var channels = new PeerChannels(trust)) {
      var peers = new Peers(others, channels, () -> settings, () -> now);
      others.join("n2", 1);
      others.join("n3", 2);
      var all = Map.of("n2", Set.of(0, 1), "n3", Set.of(0, 2));
      assertEquals(all, groups(peers));
      others.lose("n2");
      others.lose("n3");
      assertEquals(
          all,
          groups(peers),
          "lost peers remain targets, because this node may be the partitioned one");
      now = now.plus(Duration.ofMinutes(10));
      assertEquals(Map.of(), groups(peers));
    }
  }
}
