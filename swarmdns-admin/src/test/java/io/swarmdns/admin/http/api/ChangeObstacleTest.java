package io.swarmdns.admin.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.proto.NodeMetadata;
import io.swarmdns.proto.NodeStatus;
import io.swarmdns.proto.NodeStatus.Liveness;
import io.swarmdns.proto.NodeStatus.Vote;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.raft.log.LogHealth;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangeObstacleTest {

  private final SwarmStatus.Builder status =
      SwarmStatus.newBuilder()
          .setFeatureLevel(FeatureLevel.CURRENT)
          .addNodes(node("n1", Vote.VOTER))
          .addNodes(node("n2", Vote.LEADER))
          .addNodes(node("n3", Vote.VOTER));

  private static NodeStatus.Builder node(String name, Vote vote) {
    return NodeStatus.newBuilder()
        .setMetadata(NodeMetadata.newBuilder().setName(name))
        .setLiveness(Liveness.ALIVE_NODE)
        .setVote(vote);
  }

  private Optional<ChangeObstacle> find() {
    return ChangeObstacle.find(new LogHealth.Ok(), status.build());
  }

  @Test
  void aFollowerThatIsDownOrFullIsNoObstacle() {
    status.getNodesBuilder(0).getMetadataBuilder().setDiskFull(true);
    status.getNodesBuilder(2).setLiveness(Liveness.SILENT);

    assertEquals(Optional.empty(), find());
  }

  @Test
  void anUnreachableLeaderCountsAsNoLeader() {
    status.getNodesBuilder(1).setLiveness(Liveness.SILENT);
    status.getNodesBuilder(2).setLiveness(Liveness.SILENT);

    assertEquals(
        new ChangeObstacle(
            "This node accepts no changes",
            "It reaches no leader, but other nodes may. Start the unreachable nodes (n2, n3), or repair the network.",
            List.of()),
        find().orElseThrow());
  }

  @Test
  void aLeaderWithAFullDiskIsNamed() {
    status.getNodesBuilder(1).getMetadataBuilder().setDiskFull(true);

    assertEquals(
        "The leader's disk is full. Free disk space on n2.", find().orElseThrow().advice());
  }

  @Test
  void aGroupWithoutALeaderAffectsOnlyItsZones() {
    status.addGroupsWithoutLeader(4);

    assertEquals("Some zones cannot be changed", find().orElseThrow().problem());
    assertEquals(List.of(4), find().orElseThrow().groups());
  }

  @Test
  void aStoppedLogPointsToAnotherNode() {
    var obstacle = ChangeObstacle.find(new LogHealth.DiskFull(1, 2), status.build()).orElseThrow();

    assertTrue(obstacle.advice().endsWith("Free disk space, or open the page on another node."));
  }

  @Test
  void aLeaderThatCannotCommitIsAnObstacle() {
    status.addStalledGroups(4);
    assertEquals(List.of(4), find().orElseThrow().groups());
    status.addStalledGroups(0);
    assertEquals("Zones cannot be changed", find().orElseThrow().problem());
  }
}
