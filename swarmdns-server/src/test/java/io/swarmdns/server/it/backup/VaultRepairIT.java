package io.swarmdns.server.it.backup;

import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.peer.channel.LocalControlServer;
import io.swarmdns.proto.AdminGrpc;
import io.swarmdns.proto.BackupsRequest;
import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VaultRepairIT {
  private static final Map<String, String> SHORTEST_INTERVAL =
      Map.of("SWARMDNS_BACKUP_SCRUB_EVERY", "1m");

  @Test
  void aVaultOfEmptyFilesIsRepairedAndRestoresAlone(@TempDir Path home) throws Exception {
    var vault = Files.createDirectory(home.resolve("vault"));
    try (var cluster = new TestCluster(_ -> "default", List.of(vault.toString()))) {
      var node = cluster.add("n1");
      node.init();
      node.start(SHORTEST_INTERVAL);
      cluster.awaitStable();
      var owner = new Operator(node, home);
      owner.run("backup keygen " + home.resolve("alice"));
      owner.run("backup recipients add alice " + home.resolve("alice.pub"));
      owner.run("backup now");
      owner.load("journalled.test", "");
      var part = new DirectoryVault(vault).part(new DirectoryVault(vault).parts().getFirst());
      cluster.await("the vault has a journal", () -> !part.list(ObjectName.JOURNALS).isEmpty());

      for (var name : part.list("")) {
        Files.write(part.directory().resolve(name.text()), new byte[0]);
      }

      cluster.await(
          "the vault is repaired",
          () -> part.listAll().values().stream().allMatch(object -> object.size() > 0));
      cluster.await(
          "both vaults have been read in full",
          () ->
              owner.run("backup list").lines().filter(line -> line.endsWith(" good")).count() == 2);
      cluster.await(
          "the node has recorded its external vault for the expiry of deleted zones",
          () -> recordedExternalVaults(node).equals(List.of(vault.toString())));
      node.stop();
      Operator.assertHas(
          cluster
              .add("restored")
              .restore(vault.toString(), home.resolve("alice.key"))
              .mustSucceed(),
          "restoring 1 zone (");
    }
  }

  private static List<String> recordedExternalVaults(TestNode node) {
    var channel = LocalControlServer.connect(node.data().resolve("admin.sock"));
    try {
      var backups =
          AdminGrpc.newBlockingStub(channel)
              .withDeadlineAfter(TestCluster.TIMEOUT)
              .getBackups(BackupsRequest.getDefaultInstance());
      return backups.getVaults(0).getState().getConfiguration().getExternalVaultsList();
    } finally {
      channel.shutdownNow();
    }
  }
}
