package io.swarmdns.server.it.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.server.it.JavaProgram;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the backup journal preserves the most recent edits when all node processes are
/// killed at once.
class JournalIT {
  private static final String ZONE = "example.";
  private static final String ADDRESS = "192.0.2.1";

  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path directory;

  private final List<String> acknowledged = new ArrayList<>();

  @Test
  void acknowledgedEditsReachEveryRegionWithinASecond() throws Exception {
    var alice = directory.resolve("alice");
    BackupIdentity identity;
    try (var cluster = new TestCluster(name -> "region-" + name).withFastFailover()) {
      var n1 = cluster.found("n1");
      var all = new ArrayList<>(List.of(n1, cluster.join(n1, "n2"), cluster.join(n1, "n3")));
      cluster.awaitStable();
      n1.ctl("zone", "create", ZONE, "--ns", "ns.example.net.").mustSucceed();
      n1.ctl("backup", "keygen", alice.toString()).mustSucceed();
      n1.ctl("backup", "recipients", "add", "alice", alice + ".pub").mustSucceed();
      n1.ctl("backup", "now", "--wait", "60s").mustSucceed();
      identity =
          IdentityFile.read(
              Files.readString(Path.of(alice + ".key")), JavaProgram.PASSPHRASE.toCharArray());
      edit(n1, 3);
      // Any node may have become the leader by now.
      cluster.await(
          "backup list shows copies on two nodes",
          () -> n1.ctl("backup", "list").text().matches("(?s).*n[123], n[123].*"));
      edit(n1, 2);
      var leader = cluster.named(cluster.leader(n1));
      leader.kill();
      all.remove(leader);
      var next = all.getFirst();
      cluster.await("another node is the leader", () -> isLedByOneOf(cluster, next, all));
      edit(next, 3);
      Thread.sleep(1_000);
      for (var node : all) {
        node.kill();
      }
      for (var node : all) {
        assertHasEverything(node.vault(), identity);
      }
      var risen = cluster.add("risen");
      risen.restore("" + all.getLast().vault(), Path.of(alice + ".key")).mustSucceed();
      risen.start();
      for (String owner : acknowledged) {
        cluster.await(owner + " is served", () -> risen.answers(owner + "." + ZONE, ADDRESS));
      }
    }
  }

  private static boolean isLedByOneOf(TestCluster cluster, TestNode asked, List<TestNode> nodes)
      throws Exception {
    String leader = cluster.leader(asked);
    return nodes.stream().anyMatch(node -> node.name().equals(leader));
  }

  private void edit(TestNode node, int count) throws Exception {
    for (int i = 0; i < count; i++) {
      String owner = "edit-" + acknowledged.size() + "-";
      node.ctl("record", "set", ZONE, owner, "A", ADDRESS).mustSucceed();
      acknowledged.add(owner);
    }
  }

  private void assertHasEverything(Path directory, BackupIdentity identity) throws IOException {
    var vault = new DirectoryVault(directory);
    var refused = new ArrayList<String>();
    var point = Points.signedBy(identity.signer(), vault, refused).getLast();
    var entries = new StringBuilder();
    var history = GroupHistory.read(vault, identity.signer(), List.of(), refused).get(0);
    Objects.requireNonNull(history)
        .journal()
        .read(
            point.getIndex(),
            0,
            EpochKeys.of(vault, identity),
            entry -> entries.append(entry.getEntry().toString(StandardCharsets.ISO_8859_1)),
            refused);
    assertEquals(List.of(), refused);
    var missing = acknowledged.stream().filter(owner -> entries.indexOf(owner) < 0).toList();
    assertEquals(List.of(), missing, () -> directory + " from index " + point.getIndex());
  }
}
