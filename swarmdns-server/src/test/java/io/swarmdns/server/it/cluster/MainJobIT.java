package io.swarmdns.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the product's main job on three node processes in three regions. This is the only
/// integration test of the quick tier, so it must not need an external program.
class MainJobIT {
  private static final String WWW = "www.everywhere.test.";
  private static final String RELAYED_WWW = "www.placed.test.";

  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path home;

  @Test
  void changesSurviveTheLossOfTheLeaderAndOfTheWholeCluster() throws Exception {
    try (var cluster = new TestCluster(name -> "region-" + name)) {
      var first = cluster.found("n1");
      var nodes = List.of(first, cluster.join(first, "n2"), cluster.join(first, "n3"));
      cluster.awaitStable();

      changeAtEveryNode(nodes);
      relay(cluster, nodes);
      killTheLeader(cluster, nodes);
      backUpAndRestore(cluster, nodes);
    }
  }

  private void changeAtEveryNode(List<TestNode> nodes) throws IOException {
    at(nodes.getFirst()).load("everywhere.test", "");
    for (var writer : nodes) {
      var address = "192.0.2." + (nodes.indexOf(writer) + 1);
      at(writer).run("record set everywhere.test www A " + address + " --wait live");
      nodes.forEach(node -> assertTrue(node.answers(WWW, address), node::logTail));
    }
  }

  /// Only one node holds the zone, so the other two must relay its queries.
  private void relay(TestCluster cluster, List<TestNode> nodes) throws Exception {
    var owner = at(nodes.getFirst());
    owner.run("group spread 1 --copies 1");
    cluster.awaitStable();
    owner.load("placed.test --group 1", "www A 192.0.2.50\n");
    var groups = owner.run("group list -o json");
    assertTrue(
        Pattern.compile("'group':1,'zones':1,'nodes':\\['n.']").matcher(groups).find(), groups);
    awaitAnswer(cluster, nodes, RELAYED_WWW, "192.0.2.50");
  }

  private void killTheLeader(TestCluster cluster, List<TestNode> nodes) throws Exception {
    var leader = cluster.awaitLeader(nodes.getFirst());
    var survivors = nodes.stream().filter(node -> !node.equals(leader)).toList();
    leader.kill();
    at(survivors.getFirst()).run("record set everywhere.test www A 192.0.2.99");
    awaitAnswer(cluster, survivors, WWW, "192.0.2.99");

    leader.start();
    cluster.awaitStable();
    awaitAnswer(cluster, nodes, WWW, "192.0.2.99");
    awaitAnswer(cluster, nodes, RELAYED_WWW, "192.0.2.50");
  }

  /// Restores from the vault of a follower, which has received the backup from another region.
  private void backUpAndRestore(TestCluster cluster, List<TestNode> nodes) throws Exception {
    var leader = cluster.awaitLeader(nodes.getFirst());
    var follower = nodes.get((nodes.indexOf(leader) + 1) % nodes.size());
    at(leader).run("backup keygen " + home.resolve("owner"));
    at(leader).run("backup recipients add owner " + home.resolve("owner.pub"));
    at(leader).run("backup now");
    for (var group : List.of("0", "1")) {
      var points = follower.vault().resolve("points").resolve(group);
      cluster.await(points + " has a restore point", () -> hasRestorePoint(points));
    }
    for (var node : nodes) {
      node.kill();
    }

    var restored = cluster.add("restored");
    restored.restore(follower.vault().toString(), home.resolve("owner.key")).mustSucceed();
    restored.start();
    cluster.awaitStable();
    assertTrue(restored.answers(WWW, "192.0.2.99"), restored::logTail);
    assertTrue(restored.answers(RELAYED_WWW, "192.0.2.50"), restored::logTail);
    at(restored).run("record set placed.test www A 192.0.2.51 --wait live");
    assertTrue(restored.answers(RELAYED_WWW, "192.0.2.51"), restored::logTail);
  }

  private static boolean hasRestorePoint(Path directory) {
    var names = directory.toFile().list((_, name) -> name.matches("[0-9]+"));
    return names != null && names.length > 0;
  }

  private static void awaitAnswer(
      TestCluster cluster, List<TestNode> nodes, String name, String address) throws Exception {
    for (var node : nodes) {
      cluster.await(
          node.name() + " answers " + name + " with " + address, () -> node.answers(name, address));
    }
  }

  private Operator at(TestNode node) {
    return new Operator(node, home);
  }
}
