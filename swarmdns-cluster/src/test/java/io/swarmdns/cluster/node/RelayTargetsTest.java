package io.swarmdns.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.EnrolledNode;
import io.swarmdns.proto.Role;
import io.swarmdns.routing.relay.RelayPeer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RelayTargetsTest {
  private static final HostPort ADDRESS = new HostPort("192.0.2.1", 7531);
  private static final RelayPeer MOVED =
      new RelayPeer("n1", new HostPort("192.0.2.9", 7531), 8, Set.of(0));

  private List<RelayPeer> peers = List.of();
  private final RelayTargets targets =
      new RelayTargets(
          Map.of("n1", ADDRESS, "n2", ADDRESS, "witness", ADDRESS, "removed", ADDRESS),
          next -> peers = next);

  @BeforeEach
  void readSettings() {
    targets.enrolled(
        Map.of("n1", node(Role.PRIMARY), "n2", node(Role.BACKUP), "witness", node(Role.WITNESS)));
  }

  private static EnrolledNode node(Role role) {
    return EnrolledNode.newBuilder().setRole(role).build();
  }

  private List<String> names() {
    return peers.stream().map(RelayPeer::name).toList();
  }

  @Test
  void rememberedNodesThatAnswerQueriesAreUsedBeforeGossipStarts() {
    assertEquals(List.of("n1", "n2"), names());
  }

  @Test
  void gossipOverridesWhatIsRemembered() {
    targets.gossiped(() -> List.of(MOVED));
    assertEquals(List.of("n1", "n2"), names());
    assertEquals(MOVED, peers.getFirst());
  }

  @Test
  void aNodeThatHasStartedReliesOnGossipAlone() {
    targets.started();
    targets.gossiped(() -> List.of(MOVED));
    assertEquals(List.of(MOVED), peers);
  }
}
