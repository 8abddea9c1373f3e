package io.swarmdns.server.it.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Rcode;

/// Snapshots and clones of virtual machines, simulated by copying data directories.
public class CopiedDiskIT {
  private static final String ZONE = "copied.example.";

  @TempDir Path snapshots;

  @Test
  void aCloneIsRefusedAndChangesLostToARollbackAreExported() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var n1 = cluster.found("n1");
      var n2 = cluster.join(n1, "n2");
      var n3 = cluster.join(n1, "n3");
      cluster.awaitStable();
      n1.ctl("zone", "create", ZONE, "--ns", "ns.example.net.", "--wait", "live").mustSucceed();
      cluster.awaitStable();

      n2.stop();
      copy(n2.data(), snapshots.resolve("n2"));
      n2.start();
      cluster.await("n2 is ready again", n2::isReady);

      var clone = cluster.add("clone");
      Files.writeString(
          clone.configuration(),
          Files.readString(clone.configuration()).replace("name: clone", "name: n2"));
      copy(snapshots.resolve("n2"), clone.data());
      var refusal = clone.runUntilExit();
      assertEquals(6, refusal.code(), refusal.text());
      assertTrue(refusal.text().contains("already running at " + n2.address()), refusal.text());
      cluster.await(
          "status reports the clone",
          () -> n1.ctl("status").text().contains("a second process at " + clone.address()));

      // Only n1 and n2 receive the change, and then n2 loses it in a rollback.
      n3.stop();
      change(n1, "lost");
      cluster.await("n1 has applied the change", () -> n1.answers("lost." + ZONE, "192.0.2.1"));
      n1.stop();
      n2.stop();
      Files.move(n2.data(), snapshots.resolve("discarded"));
      copy(snapshots.resolve("n2"), n2.data());

      // The logs of both histories may end with the same term and index, so n1 could win an
      // election. The cluster's long timeouts keep a busy machine from starting one.
      n2.start();
      n3.start();
      cluster.await("n2 and n3 are ready", () -> n2.isReady() && n3.isReady());
      change(n2, "kept");

      n1.start();
      cluster.await(
          "status reports the loss",
          () -> n2.ctl("status").text().contains("has lost committed changes"));
      cluster.await(
          "n1 has resynchronized", () -> n1.isReady() && n1.answers("kept." + ZONE, "192.0.2.1"));
      assertEquals(Rcode.NXDOMAIN, n1.rcode("lost." + ZONE));
      String report;
      try (var reports = Files.list(n1.data().resolve("lost-changes"))) {
        report = Files.readString(reports.findFirst().orElseThrow());
      }
      assertTrue(
          report.lines().anyMatch(line -> line.matches("\\+lost\\." + ZONE + " .* 192.0.2.1")),
          report);
      assertFalse(
          report.contains("created"),
          "the report must omit the zone's creation, which the leader has:\n" + report);
    }
  }

  @Test
  @Tag("long")
  void aLeaderWithTheAbandonedHistoryWithdraws() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var n1 = cluster.found("n1");
      var n2 = cluster.join(n1, "n2");
      var n3 = cluster.join(n1, "n3");
      cluster.awaitStable();
      n1.ctl("zone", "create", ZONE, "--ns", "ns.example.net.", "--wait", "live").mustSucceed();
      cluster.awaitStable();
      n3.stop();
      n2.stop();
      n1.stop();
      copy(n2.data(), snapshots.resolve("n2"));
      raiseTerm(n1);
      raiseTerm(n2);
      n1.start();
      n2.start();
      cluster.awaitStable();
      change(n1, "lost");
      cluster.await("n1 has applied the change", () -> n1.answers("lost." + ZONE, "192.0.2.1"));
      n1.stop();
      n2.stop();
      Files.move(n2.data(), snapshots.resolve("discarded"));
      copy(snapshots.resolve("n2"), n2.data());
      n2.start();
      n3.start();
      cluster.awaitStable();
      change(n2, "kept");
      cluster.await(
          "both have the change",
          () -> n2.answers("kept." + ZONE, "192.0.2.1") && n3.answers("kept." + ZONE, "192.0.2.1"));

      // Without n3, only n1 can win, because its last entry has the higher term.
      n3.stop();
      n1.start();
      cluster.await("n1 is elected", () -> cluster.leader(n2).equals("n1"));
      n3.start();

      cluster.await(
          "status reports the loss",
          () -> n2.ctl("status").text().contains("has lost committed changes"));
      cluster.await(
          "n1 has resynchronized", () -> n1.isReady() && n1.answers("kept." + ZONE, "192.0.2.1"));
      assertEquals(Rcode.NXDOMAIN, n1.rcode("lost." + ZONE));
    }
  }

  /// Has the effect of many elections on a stopped node.
  static void raiseTerm(TestNode node) throws IOException {
    try (var files = Files.walk(node.data())) {
      for (var file : files.filter(each -> each.endsWith("raft-meta")).toList()) {
        Files.writeString(file, "term=1000\nvotedFor=\n");
      }
    }
  }

  private static void change(TestNode at, String label) {
    at.ctl("record", "set", ZONE, label, "A", "192.0.2.1").mustSucceed();
  }

  public static void copy(Path from, Path to) throws IOException {
    try (var paths = Files.walk(from)) {
      for (var path :
          paths.filter(each -> Files.isDirectory(each) || Files.isRegularFile(each)).toList()) {
        Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
