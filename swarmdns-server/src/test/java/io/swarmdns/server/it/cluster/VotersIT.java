package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.peer.channel.LocalControlServer;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.NodeStatus.Vote;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the voters of two data centres with two primary nodes each, and a witness at a third site.
final class VotersIT {
  private static final String ONE_REGION = "has a majority of the voters";

  @Test
  void everyGroupSurvivesTheLossOfADataCentre() throws Exception {
    try (var cluster = new TestCluster(name -> name.replaceAll("[0-9]", "")).inProcess()) {
      var first = cluster.found("east1");
      var east = List.of(first, cluster.join(first, "east2"));
      var west = cluster.join(first, "west1");
      cluster.join(first, "west2");
      cluster.awaitStable();
      first.ctl("group", "spread", "1", "--copies", "4").mustSucceed();
      for (var group : List.of("0", "1")) {
        first
            .ctl("zone", "create", group + ".test", "--ns", "ns.example.", "--group", group)
            .mustSucceed();
      }
      cluster.await(
          "status warns of a region", () -> west.ctl("status").text().contains(ONE_REGION));
      assertTrue(first.ctl("node", "voters", "4").text().contains("must be 3 or 5"));
      assertTrue(
          first
              .ctl("node", "voters", "5")
              .text()
              .contains("too few nodes for 5 voters in placement groups 0, 1"));

      cluster.join(first, "third", "--role", "witness");
      awaitSpreadVoters(cluster, west, 5);
      first.ctl("node", "voters", "3").mustSucceed();
      awaitSpreadVoters(cluster, west, 3);

      for (var node : east) {
        node.stop();
      }
      for (var zone : List.of("0.test", "1.test")) {
        cluster.await(
            zone + " accepts a change",
            () -> west.ctl("record", "set", zone, "www", "A", "192.0.2.1").code() == 0);
      }
    }
  }

  /// Waits until all nodes of both groups count this many voters, and no region has a majority.
  private static void awaitSpreadVoters(TestCluster cluster, TestNode at, int count)
      throws Exception {
    var channel = LocalControlServer.connect(at.data().resolve("admin.sock"));
    try {
      cluster.await(
          "both groups have " + count + " voters in three regions",
          () -> {
            var status =
                AdminGrpc.newBlockingStub(channel).getStatus(StatusRequest.getDefaultInstance());
            var nodes = status.getNodesList();
            return nodes.stream()
                        .filter(
                            node -> node.getVote() == Vote.VOTER || node.getVote() == Vote.LEADER)
                        .count()
                    == count
                && nodes.stream()
                    .flatMap(node -> node.getMetadata().getGroupsList().stream())
                    .allMatch(group -> group.getQuorum().getVoters() == count)
                && status.getWarningsList().stream()
                    .noneMatch(warning -> warning.contains(ONE_REGION));
          });
    } finally {
      channel.shutdownNow();
    }
  }
}
