package io.swarmdns.server.it.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests backups when the leader's vault is full, and when a file in `backup.include` is missing.
class FullVaultIT {
  /// The minimum value of `backup.quota`.
  private static final long QUOTA_BYTES = 1L << 30;

  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path directory;

  /// Exhausts the quota with a sparse file, which uses no disk space.
  private static void fill(Path vault) throws IOException {
    var objects = Files.createDirectories(vault.resolve("objects"));
    var object = objects.resolve("0".repeat(64)); // a valid object name
    try (var file = new RandomAccessFile(object.toFile(), "rw")) {
      file.setLength(QUOTA_BYTES);
    }
  }

  private static void configure(TestNode node, String backup) throws IOException {
    String text = Files.readString(node.configuration());
    Files.writeString(node.configuration(), text.replace("backup: {", "backup: {" + backup + ", "));
  }

  @Test
  void aFailedBackupIsReportedAndANodeWithSpaceTakesOver() throws Exception {
    var alice = directory.resolve("alice");
    try (var cluster = new TestCluster().inProcess()) {
      var n1 = cluster.add("n1");
      configure(n1, "quota: 1GiB");
      fill(n1.vault());
      n1.init();
      n1.start();
      cluster.await("n1 is ready", n1::isReady);
      n1.ctl("zone", "create", "example.org", "--ns", "ns.example.net.").mustSucceed();
      n1.ctl("backup", "keygen", alice.toString()).mustSucceed();
      n1.ctl("backup", "recipients", "add", "alice", alice + ".pub").mustSucceed();

      var refused = n1.ctl("backup", "now", "--timeout", "8s");

      assertEquals(1, refused.code(), refused.text());
      assertTrue(
          refused.text().contains("group 0 cannot be backed up on n1: ")
              && refused.text().contains("backups have reached their size limit of 1024 MiB"),
          refused.text());

      String late = n1.ctl("backup", "list", "-o", "json").mustSucceed();
      assertTrue(late.contains("\"lateSince\":\"20") && late.contains("\"lateAt\":\"n1\""), late);
      assertTrue(n1.ctl("status").mustSucceed().contains("n1 has no space for more backups"));
      assertNotEquals(0, n1.metric("swarmdns_swarm_backup_late_seconds"));
      assertEquals(1, n1.metric("swarmdns_backup_groups{spread=\"none\"}"));

      var n2 = cluster.add("n2");
      configure(n2, "include: [/nowhere]");
      n2.join(cluster.token(n1)).mustSucceed();
      n2.start();
      cluster.join(n1, "n3"); // with only two nodes, n2 is not a voter and cannot lead
      cluster.awaitStable();
      String saved = n1.ctl("backup", "now").mustSucceed();
      assertTrue(saved.contains("n2") && !saved.contains("cannot be backed up"), saved);
      assertNotEquals("n1", cluster.leader(n1));
      cluster.await(
          "no backup is overdue", () -> n1.metric("swarmdns_swarm_backup_late_seconds") == 0);

      cluster.await(
          "n2 reports the missing file",
          () ->
              n1.ctl("backup", "list", "--files")
                  .mustSucceed()
                  .contains("n2 could not back up /nowhere: no such file or directory"));
      String files = n1.ctl("backup", "list", "--files", "-o", "json").mustSucceed();
      assertTrue(files.contains("\"notSaved\":[\"/nowhere: no such file or directory\"]"), files);
      var restored = directory.resolve("restored");
      n2.restoreFiles(n2.vault(), directory.resolve("alice.key"), "n2", restored).mustSucceed();
      assertTrue(Files.exists(restored.resolve(n2.configuration().toString().substring(1))));
      assertTrue(Files.readString(restored.resolve("NOT SAVED.txt")).contains("/nowhere"));
      assertFalse(Files.exists(restored.resolve("nowhere")));
    }
  }
}
