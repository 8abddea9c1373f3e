package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests placement groups on a cluster of node processes.
@Tag("long")
class PlacementIT {
  private static final int GROUP_1_PORT = 7533;
  private static final Pattern GROUP =
      Pattern.compile(
          "\"group\":([0-9]+),\"zones\":[0-9]+,\"nodes\":\\[([^]]*)\\],\"not_ready\":\\[\\]");

  /// Returns the nodes that hold a group, or an empty set until all of them are ready.
  private static Set<String> holders(TestNode at, int group) throws Exception {
    var matcher = GROUP.matcher(at.ctl("group", "list", "-o", "json").mustSucceed());
    while (matcher.find()) {
      if (Integer.parseInt(matcher.group(1)) == group) {
        var nodes = new TreeSet<>(List.of(matcher.group(2).replace("\"", "").split(",", -1)));
        nodes.remove("");
        return nodes;
      }
    }
    return new TreeSet<>();
  }

  /// Places three groups on two of five nodes each, and sends requests to nodes that do not hold
  /// the zone.
  @Test
  void anyNodeAcceptsRequestsForAnyZone() throws Exception {
    try (var cluster = new TestCluster().withFastFailover()) {
      var first = cluster.found("n1");
      var all = new ArrayList<>(List.of(first));
      for (int i = 2; i <= 5; i++) {
        all.add(cluster.join(first, "n" + i));
      }
      cluster.awaitStable();
      first.ctl("group", "spread", "3", "--copies", "2").mustSucceed();
      for (int group = 1; group <= 3; group++) {
        int number = group;
        cluster.await("two nodes hold group " + group, () -> holders(first, number).size() == 2);
        var zone = "z" + group + ".example.";
        var at = nonHolder(all, holders(first, group));
        at.ctl("zone", "create", zone, "--ns", "ns.example.net.", "--group", "" + group)
            .mustSucceed();
        var live = at.ctl("record", "set", zone, "www", "A", "192.0.2." + group, "--wait", "live");
        assertEquals(
            holders(first, group), liveNodesIn(live.mustSucceed()), "nodes that serve the edit");
        var shown = at.ctl("zone", "show", zone, "-o", "json").mustSucceed();
        assertTrue(shown.contains("\"group\":" + group), shown);
        assertTrue(at.ctl("zone", "export", zone).mustSucceed().contains("192.0.2." + group));
        for (var node : all) {
          cluster.await(
              node.name() + " answers for " + zone,
              () -> node.answers("www." + zone, "192.0.2." + number));
        }
      }
      for (var node : all) {
        assertEquals(3, node.ctl("zone", "list").mustSucceed().lines().skip(1).count());
      }

      var holders = holders(first, 1);
      var at = nonHolder(all, holders);
      var killed = cluster.named(holders.iterator().next());
      killed.kill();
      cluster.await(
          "queries are relayed to the surviving holder",
          () -> at.answers("www.z1.example.", "192.0.2.1"));
      assertTrue(at.ctl("zone", "export", "z1.example.").mustSucceed().contains("192.0.2.1"));
      killed.start();
      cluster.await(
          "both holders of the group are ready again", () -> holders(at, 1).equals(holders));

      for (int group : new int[] {2, 0, 3, 1}) {
        at.ctl("zone", "move", "z1.example.", "" + group).mustSucceed();
        at.ctl("record", "set", "z1.example.", "www", "A", "192.0.3." + group).mustSucceed();
        if (group == 0) {
          for (var node : all) {
            cluster.await(
                node.name() + " serves the moved zone",
                () -> node.answers("www.z1.example.", "192.0.3.0"));
          }
        }
      }
      assertTrue(at.ctl("zone", "export", "z1.example.").mustSucceed().contains("192.0.3.1"));
      at.ctl("zone", "delete", "z1.example.", "--yes").mustSucceed();
      assertEquals(2, first.ctl("zone", "list").mustSucceed().lines().skip(1).count());
      assertAuditReportsAnUnreachableGroup(cluster, all);
    }
  }

  /// Kills the holders of group 2, which are the only nodes with that group's audit entries.
  private static void assertAuditReportsAnUnreachableGroup(TestCluster cluster, List<TestNode> all)
      throws Exception {
    var holders = holders(all.getFirst(), 2);
    var at = nonHolder(all, holders);
    var complete = at.ctl("audit", "--zone", "z2.example.").toString();
    assertTrue(complete.contains("added www A 192.0.2.2"), complete);
    assertFalse(complete.contains("may be missing"), complete);

    for (var name : holders) {
      cluster.named(name).kill();
    }

    var partial = at.ctl("audit");
    assertEquals(0, partial.code(), partial.toString());
    assertTrue(
        partial.toString().matches("(?s).*entries may be missing[^;]*\\b2\\b.*"),
        partial.toString());
  }

  /// The receiver never gets its copy, because its port for the group's log is taken.
  @Test
  void aMoveToADeadNodeIsCancelledAndLosesNoCopy(@TempDir Path home) throws Exception {
    try (var cluster = new TestCluster(name -> name.equals("n3") ? "west" : "east").inProcess()) {
      var first = cluster.found("n1");
      var oldHolders = List.of(first, cluster.join(first, "n2"));
      var owner = new Operator(first, home);
      owner.run("group spread 1 --copies 2", "each placement group has one voter");
      owner.run("zone create moved.test --ns ns.example.net. --group 1");
      cluster.awaitStable();
      for (var node : oldHolders) {
        Files.createFile(marker(node));
      }

      var receiver = cluster.add("n3");
      try (var _ = new ServerSocket(GROUP_1_PORT, 1, InetAddress.getByName(receiver.address()))) {
        receiver.join(cluster.token(first)).mustSucceed();
        receiver.start();
        owner.awaitRaised("placement-group", "n3 to catch up");
        receiver.stop();
      }
      owner.awaitResolved("placement-group");
      assertEquals(Set.of("n1", "n2"), holders(first, 1));
      for (var node : oldHolders) {
        assertTrue(Files.exists(marker(node)), node.name() + " has kept its files");
      }
      owner.run("record set moved.test www A 192.0.2.1 --wait live", "n1 live", "n2 live");

      receiver.start();
      cluster.await(
          "the move is repeated",
          () -> holders(first, 1).size() == 2 && holders(first, 1).contains("n3"));
      cluster.await("n3 serves the zone", () -> receiver.answers("www.moved.test.", "192.0.2.1"));
      owner.run("group spread 1 --copies 3");
      owner.await("status -o json", "\"any_node_may_fail\":true");
    }
  }

  /// Returns a file that disappears if the node discards its copy of group 1.
  private static Path marker(TestNode node) {
    return node.data().resolve("groups/1.1/marker");
  }

  private static TestNode nonHolder(List<TestNode> all, Set<String> holders) {
    return all.stream().filter(node -> !holders.contains(node.name())).findFirst().orElseThrow();
  }

  /// Returns the nodes on which the output reports the edit as live.
  private static Set<String> liveNodesIn(String text) {
    return text.lines()
        .filter(line -> line.endsWith(" live"))
        .map(line -> line.strip().split(" ", -1)[0])
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
