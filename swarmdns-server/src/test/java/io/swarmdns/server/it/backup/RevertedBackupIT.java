package io.swarmdns.server.it.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.recovery.CopiedDiskIT;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reverts a machine to undo deletions, while a shared vault keeps the abandoned history.
class RevertedBackupIT {
  private static final List<String> ZONES = List.of("g0.example.", "g1.example.");
  private static final String ADDRESS = "192.0.2.1";

  @Test
  void abandonedDeletionsAreReportedAndNotRestored(@TempDir Path directory) throws Exception {
    var key = directory.resolve("alice.key");
    try (var cluster =
        new TestCluster(_ -> "default", List.of(TestCluster.SHARED_VAULT)).inProcess()) {
      var n1 = cluster.found("n1");
      var vault = Files.createDirectory(n1.sharedVault());
      n1.ctl("group", "spread", "1", "--copies", "1").mustSucceed();
      for (var zone : ZONES) {
        n1.ctl(
                "zone",
                "create",
                zone,
                "--ns",
                "ns.example.net.",
                "--group",
                "" + ZONES.indexOf(zone))
            .mustSucceed();
        n1.ctl("record", "set", zone, "www", "A", ADDRESS).mustSucceed();
      }
      n1.ctl("backup", "keygen", "" + directory.resolve("alice")).mustSucceed();
      n1.ctl("backup", "recipients", "add", "alice", "" + directory.resolve("alice.pub"))
          .mustSucceed();
      n1.ctl("backup", "now", "--wait", "60s").mustSucceed();
      n1.stop();
      CopiedDiskIT.copy(n1.data(), directory.resolve("image"));
      n1.start();
      cluster.awaitStable();
      ZONES.forEach(zone -> n1.ctl("zone", "delete", zone, "--yes").mustSucceed());
      n1.ctl("backup", "now", "--wait", "60s").mustSucceed();
      assertFalse(n1.ctl("status").text().contains("was reverted"));
      n1.stop();

      Files.move(n1.data(), directory.resolve("abandoned"));
      CopiedDiskIT.copy(directory.resolve("image"), n1.data());
      n1.start();
      cluster.await(
          "both groups are reported and backed up",
          () -> {
            String status = n1.ctl("status").text();
            return status.contains("group 0 was reverted")
                && status.contains("group 1 was reverted");
          });
      n1.stop();

      var risen = cluster.add("risen");
      String output = risen.restore("" + vault, key).mustSucceed();
      assertTrue(output.contains("--branch 0-") && output.contains("--branch 1-"), output);
      risen.start();
      for (var zone : ZONES) {
        cluster.await(zone + " is restored", () -> risen.answers("www." + zone, ADDRESS));
      }
    }
  }
}
