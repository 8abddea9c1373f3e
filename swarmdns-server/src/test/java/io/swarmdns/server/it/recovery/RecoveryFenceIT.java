package io.swarmdns.server.it.recovery;

import static io.swarmdns.testkit.junit.RaisedProblems.assertRaised;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The nodes that `swarmdnsd recover` has dropped, when they meet the recovered node.
class RecoveryFenceIT {
  private static final String ADDRESS = "192.0.2.1";
  private static final List<String> ZONES = List.of("g0.example.", "g1.example.");

  @Test
  void lostVotersAreFencedListTheirChangesAndRejoinOnRequest() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var n1 = cluster.found("n1");
      var n2 = cluster.join(n1, "n2");
      var n3 = cluster.join(n1, "n3");
      createZones(cluster, n1);
      n3.stop();
      change(cluster, n1, "lost");
      awaitAnswers(cluster, n2, "lost");
      var report = n3.recover().mustSucceed();
      assertTrue(report.contains("lost voters: n1, n2."), report);
      n2.stop();
      CopiedDiskIT.raiseTerm(n2);
      n2.start();
      Files.createDirectory(n3.data().resolve("groups/7.1")); // its assignment is among the losses
      var obstacle = Files.createFile(n2.data().resolve("lost-changes"));

      n3.start();
      change(cluster, n3, "rescued");
      awaitStatus(cluster, n2, "cannot save the list of changes");
      Files.delete(obstacle);
      Files.createFile(n2.data().resolve("rejoin"));
      awaitStatus(cluster, n3, "n1 runs in a second cluster");
      assertRaised("second-cluster", n3.ctl("status", "-o", "json"));
      awaitStatus(cluster, n1, "touch " + n1.data().resolve("rejoin"));
      assertNotEquals(0, set(n1, ZONES.getLast(), "refused"));
      awaitAnswers(cluster, n1, "lost");

      awaitAnswers(cluster, n2, "rescued");
      var lists = lostChanges(n2);
      for (var zone : ZONES) {
        assertTrue(lists.contains("+lost." + zone), lists);
        assertFalse(n3.answers("lost." + zone, ADDRESS));
      }
      assertFalse(lists.contains("created"), lists);
      cluster.await(
          "the old logs are set aside",
          () ->
              Files.isDirectory(n2.data().resolve("log/lost-1"))
                  && Files.isDirectory(n2.data().resolve("fenced/1.1")));
      assertTrue(Files.isDirectory(n3.data().resolve("fenced/7.1")));
    }
  }

  @Test
  @Tag("long")
  void survivorsAndNewNodesFollowEachRecoveryAndAFenceOutlastsARestart() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var n1 = cluster.found("n1");
      var n2 = cluster.join(n1, "n2");
      createZones(cluster, n1);
      n1.stop();
      var report = n1.recover().mustSucceed();
      assertTrue(
          report.contains("rejoin automatically: n2") && !report.contains("lost voters"), report);
      Files.writeString(
          n1.data().resolve("identity/recoveries"), "incomplete: true", StandardOpenOption.APPEND);
      assertTrue(n1.runUntilExit().text().contains("recover was interrupted"));
      n1.recover().mustSucceed();
      n1.start();
      change(cluster, n2, "first");
      var n3 = cluster.join(n1, "n3", "--role", "backup");
      assertEquals(
          new ClusterFiles(n1.data()).recoveries(), new ClusterFiles(n3.data()).recoveries());
      awaitAnswers(cluster, n3, "first");
      assertFalse(Files.exists(n2.data().resolve("fenced")), "the group has kept its log");
      assertEquals("", lostChanges(n2));

      n2.stop();
      n2.recover().mustSucceed();
      n2.start();
      awaitStatus(cluster, n1, "this node is fenced");
      assertRaised("fenced", n1.ctl("status", "-o", "json"));
      change(cluster, n2, "second");
      awaitAnswers(cluster, n3, "second");

      n2.stop();
      n3.stop();
      n1.stop();
      n1.start();
      awaitAnswers(cluster, n1, "first");
      awaitStatus(cluster, n1, "this node is fenced");
      assertNotEquals(0, set(n1, ZONES.getFirst(), "refused"), "although n1 is its only voter");
      assertEquals("", cluster.leader(n1));
    }
  }

  @Test
  @Tag("long")
  void aRecoveryFromAWitnessIsReportedAndFollowedOnRequest() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var n1 = cluster.found("n1");
      var witness = cluster.join(n1, "n2", "--role", "witness");
      createZones(cluster, n1);
      witness.stop();
      witness.recover().mustSucceed();
      witness.start();
      awaitStatus(cluster, n1, "n2 runs in a second cluster");
      assertEquals(0, set(n1, ZONES.getFirst(), "lost"));
      assertEquals(0, set(witness, ZONES.getFirst(), "rescued"));

      Files.createFile(n1.data().resolve("rejoin"));
      cluster.await("n1 has rejoined", () -> n1.answers("rescued." + ZONES.getFirst(), ADDRESS));
      assertTrue(lostChanges(n1).contains("+lost."));
    }
  }

  private static void createZones(TestCluster cluster, TestNode first) {
    cluster.awaitStable();
    first.ctl("group", "spread", "1").mustSucceed();
    for (var zone : ZONES) {
      first
          .ctl(
              "zone",
              "create",
              zone,
              "--ns",
              "ns.example.net.",
              "--group",
              "" + ZONES.indexOf(zone),
              "--wait",
              "live")
          .mustSucceed();
    }
    cluster.awaitStable(); // --wait live does not wait for the copy of a witness
  }

  private static int set(TestNode at, String zone, String label) {
    return at.ctl("record", "set", zone, label, "A", ADDRESS, "--timeout", "3s").code();
  }

  private static void change(TestCluster cluster, TestNode at, String label) throws Exception {
    for (var zone : ZONES) {
      cluster.await(at.name() + " accepts a change of " + zone, () -> set(at, zone, label) == 0);
    }
  }

  private static void awaitAnswers(TestCluster cluster, TestNode at, String label)
      throws Exception {
    cluster.await(
        at.name() + " serves " + label,
        () -> ZONES.stream().allMatch(zone -> at.answers(label + "." + zone, ADDRESS)));
  }

  private static void awaitStatus(TestCluster cluster, TestNode at, String text) throws Exception {
    cluster.await(at.name() + " reports: " + text, () -> at.ctl("status").text().contains(text));
  }

  private static String lostChanges(TestNode at) throws IOException {
    var text = new StringBuilder();
    try (var files = Files.list(at.data().resolve("lost-changes"))) {
      for (var file : files.toList()) {
        text.append(Files.readString(file));
      }
    }
    return text.toString();
  }
}
