package io.swarmdns.server.it.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.AgingCluster;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.testkit.peer.FreePort;
import io.swarmdns.testkit.peer.MemoryBucket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Breaks several things at once, because each problem takes half a minute to appear.
class SelfCheckIT {
  @Test
  void brokenVaultsKeysAndTasksAreReportedEverywhereUntilTheyAreRepaired(@TempDir Path home)
      throws Exception {
    try (var bucket = new MemoryBucket();
        var cluster =
            new TestCluster(name -> name, List.of(bucket.url(home), TestCluster.SHARED_VAULT))
                .inProcess()) {
      var n1 = cluster.found("n1");
      Files.createDirectories(n1.sharedVault());
      cluster.configure("dnstap: {sink: 'file:" + home.resolve("missing/tap") + "'}\n");
      var n2 = cluster.join(n1, "n2");
      cluster.awaitStable();
      var owner = new Operator(n1, home);
      owner.run("backup keygen " + home.resolve("alice"));
      owner.run("backup recipients add alice " + home.resolve("alice.pub"));
      owner.run("backup now --strict");

      owner.load("a.test", "");
      owner.run("secondary add 127.0.0.1:" + FreePort.choose());
      owner.run("record add a.test www A 192.0.2.1");
      bucket.mode = MemoryBucket.Mode.READ_ONLY;
      var key = AgingCluster.identity(n2).path().resolve("node.key");
      var saved = Files.readString(key);
      Files.writeString(key, "");
      n1.configure("doq: {enabled: true}\n");
      owner.expect(1, "backup now --strict", "cannot copy the backup to s3://b/", "AccessDenied");

      var problem = owner.awaitRaised("vault-unusable", "AccessDenied", "n1", "n2");
      assertEquals("vault s3://b/", problem.get("subject").getAsString());
      assertEquals("critical", problem.get("severity").getAsString());
      assertTrue(Instant.parse(problem.get("since").getAsString()).isBefore(Instant.now()));
      owner.awaitRaised("restart-unsafe", "node n2", key.toString());
      owner.awaitRaised("restart-pending", "node n1", "doq");
      owner.awaitRaised("task-failing", "task dnstap", "missing");
      assertEquals(
          1, n1.metric("swarmdns_problems{code=\"restart-unsafe\",severity=\"critical\"}"));
      owner.expect(
          1,
          "doctor",
          "at n2: the node would not work",
          "at n1, n2: vault s3://b/",
          "TLS certificate",
          "not applicable");

      bucket.mode = MemoryBucket.Mode.WORKING;
      Files.writeString(key, saved);
      Files.createDirectories(home.resolve("missing"));
      List.of("vault-unusable", "restart-unsafe", "task-failing").forEach(owner::awaitResolved);
      cluster.await(
          "the backup is copied without a command",
          () -> !owner.run("backup list").contains("cannot copy"));
      cluster.await(
          "so are the files of both nodes",
          () ->
              owner
                      .run("backup list --files")
                      .lines()
                      .filter(line -> line.contains("s3://b/"))
                      .count()
                  == 2);
      owner.awaitRaised("secondaries", "server 127.0.0.1:");
    }
  }
}
