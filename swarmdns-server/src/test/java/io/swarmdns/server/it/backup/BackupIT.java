package io.swarmdns.server.it.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.server.it.Operator;
import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import io.swarmdns.testkit.peer.S3Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backs up a cluster, loses all of its nodes, and restores the cluster from an S3 bucket.
class BackupIT {
  @TempDir
  @SuppressWarnings("NullAway.Init") // injected by JUnit
  Path directory;

  @Test
  void aClusterIsRestoredFromABucket() throws Exception {
    var alice = directory.resolve("alice");
    var identity = directory.resolve("alice.key");
    try (var store = S3Server.mock(directory);
        var cluster =
            new TestCluster(
                _ -> "default", List.of(TestCluster.SHARED_VAULT, store.vaultUrl(directory)))) {
      cluster.inProcessExcept("n1", "risen");
      var n1 = cluster.found("n1");
      var n2 = cluster.join(n1, "n2");
      var n3 = cluster.join(n1, "n3", "--role", "backup");
      var all = List.of(n1, n2, n3);
      cluster.awaitStable();
      n1.ctl("group", "spread", "3", "--copies", "2").mustSucceed(); // group 3 stays empty
      for (int group = 0; group <= 2; group++) {
        String zone = "planted" + group + ".example.";
        n1.ctl("zone", "create", zone, "--ns", "ns.example.net.", "--group", "" + group)
            .mustSucceed();
        n1.ctl("record", "set", zone, "www", "A", "192.0.2." + group).mustSucceed();
      }
      var shared = Files.createDirectory(n1.sharedVault());
      assertNotEquals(0, n1.ctl("backup", "now").code()); // there is no recipient yet
      n1.ctl("backup", "keygen", alice.toString()).mustSucceed();
      store.await();
      String added = n1.ctl("backup", "recipients", "add", "alice", alice + ".pub").mustSucceed();
      String signer = "--signer=" + added.substring(added.lastIndexOf(' ')).strip();
      var foreign = TestNode.keyOfOtherCluster(identity);
      String list = n1.ctl("backup", "now", "--wait", "60s").mustSucceed();
      assertEquals(4, list.lines().count(), list);
      assertTrue(list.contains(shared.toString()), list);
      String saved = Instant.now().toString();
      all.forEach(node -> assertNoPlaintext(node.vault()));
      String vault = n3.vault().toString();
      n1.ctl("backup", "verify", vault, "--key=" + foreign, signer).mustSucceed();
      cluster.await(
          "the backup node, which has no signing key, has backed up its files",
          () ->
              n1.ctl("backup", "list", "--files")
                  .mustSucceed()
                  .lines()
                  .anyMatch(line -> line.startsWith("n3") && line.contains(shared.toString())));

      n1.ctl("record", "set", "planted1.example.", "www", "A", "192.0.2.66").mustSucceed();
      n1.ctl("zone", "delete", "planted2.example.", "--yes").mustSucceed();
      var untrusted = n1.ctl("backup", "show", "--key=" + foreign);
      assertEquals(1, untrusted.code(), untrusted.text());
      assertTrue(untrusted.text().contains("--signer FINGERPRINT"), untrusted.text());
      String shown = n1.ctl("backup", "show", "--key=" + foreign, signer).mustSucceed();
      assertTrue(shown.contains("planted2.example."), shown);
      for (int group = 1; group <= 2; group++) {
        String zone = "planted" + group + ".example.";
        n1.ctl(restoreArguments(identity, List.of("--zone", zone, "--until", saved))).mustSucceed();
        String owner = "www." + zone;
        String address = "192.0.2." + group;
        cluster.await(owner + " is restored", () -> n1.answers(owner, address));
      }
      String history = n1.ctl("zone", "history", "planted2.example.").mustSucceed();
      assertTrue(history.contains("deleted") && history.lines().count() >= 5, history);
      var copy =
          List.of("--zone", "planted1.example.", "--as", "copy.test", "--until", saved, signer);
      n1.ctl(restoreArguments(foreign, copy)).mustSucceed();
      cluster.await(
          "the copy of the zone is served", () -> n1.answers("www.copy.test.", "192.0.2.1"));
      n1.ctl("backup", "now", "--wait", "60s").mustSucceed();
      n1.ctl("record", "set", "planted1.example.", "new", "A", "192.0.2.7").mustSucceed();
      String drill = n1.ctl("backup", "drill", "--key=" + foreign, signer).mustSucceed();
      assertTrue(drill.contains("good"), drill);
      assertTrue(n1.ctl("backup", "list").mustSucceed().contains("last drill: "));
      assertFailedDrillsAreReported(n1, identity, shared);

      n1.kill();
      n2.stop();
      n3.stop();
      var risen = cluster.add("risen");
      var files = directory.resolve("files");
      risen.restore("" + shared, foreign, "--files=" + files, "--node=n3", signer).mustSucceed();
      assertEquals(
          Files.readString(n3.configuration()),
          Files.readString(files.resolve(n3.configuration().toString().substring(1))));
      assertNotEquals(0, risen.restore("" + directory, identity).code()); // not a vault
      String told = risen.restore(store.vaultUrl(directory), foreign, signer).mustSucceed();
      assertTrue(told.contains("restoring 4 zones"), told);
      risen.start();
      for (int group = 0; group <= 2; group++) {
        String owner = "www.planted" + group + ".example.";
        String address = "192.0.2." + group;
        cluster.await(owner + " is served", () -> risen.answers(owner, address));
      }
      cluster.await("the restored node is ready", risen::isReady);
      risen.ctl("record", "set", "planted1.example.", "www", "A", "192.0.2.9").mustSucceed();
      assertTrue(
          risen.ctl("zone", "history", "planted1.example.").mustSucceed().lines().count() >= 4);
      risen.ctl("backup", "now", "--wait", "60s").mustSucceed();
      String next = risen.vault().toString();
      risen.ctl("backup", "verify", next, "--key", "" + identity).mustSucceed();
      risen.ctl(restoreArguments(identity, List.of("--zone", "planted2.example."))).mustSucceed();
      String drilled = risen.ctl("backup", "drill", "--key", "" + identity).mustSucceed();
      assertTrue(drilled.contains("good"), drilled);
      var renewed = directory.resolve("renewed");
      risen
          .ctl("backup", "keygen", renewed.toString(), "--from", identity.toString())
          .mustSucceed();
      risen.ctl("backup", "verify", next, "--key", renewed + ".key").mustSucceed();
      assertFormerRecipientsAreNamed(risen);
      var joined = cluster.join(risen, "joined");
      cluster.await(
          "the new node serves the restored zones",
          () ->
              joined.answers("www.planted1.example.", "192.0.2.9")
                  && joined.answers("www.planted2.example.", "192.0.2.2"));

      risen.kill();
      joined.stop();
      var third = cluster.add("third");
      String which = third.restore("" + shared, identity).text();
      var swarms = which.lines().filter(line -> line.contains("last saved")).toList();
      assertEquals(2, swarms.size(), which);
      String later = swarms.getLast().strip().split(" ", -1)[0];
      third.restore("" + shared, foreign, "--swarm", later, signer).mustSucceed();
      third.start();
      cluster.await(
          "the most recent cluster is restored",
          () -> third.answers("www.planted1.example.", "192.0.2.9"));
    }
  }

  private void assertFailedDrillsAreReported(TestNode node, Path identity, Path shared)
      throws Exception {
    var owner = new Operator(node, directory);
    owner.expect(1, "backup drill --key " + directory.resolve("missing.key"));
    assertFalse(node.ctl("status").text().contains("drill failed"));
    owner.run("backup keygen " + directory.resolve("stranger"));
    owner.expect(
        1, "backup drill --key " + directory.resolve("stranger.key"), "for other recipients");
    owner.awaitRaised("drill-failed", "for other recipients");

    // The verifier cannot repair a directory that is not mounted.
    var unmounted = Files.move(shared, shared.resolveSibling("unmounted"));
    var failed = node.ctl("backup", "drill", "--key", "" + identity);
    assertEquals(1, failed.code(), failed.text());
    assertTrue(failed.text().matches("(?s).*\ns3://\\S+ +4 [^\n]* good\n.*"), failed.text());
    owner.awaitRaised(
        "drill-failed", "cannot restore from " + shared + " alone: the directory does not exist");
    owner.run("backup list", "LAST READ IN FULL", "alone: the directory does not exist");
    owner.run("backup list -o json", "'drill':'failed'", "'drill':'good'");
    assertFalse(owner.run("backup list").matches("(?s).* failed +good.*"));
    owner.run("backup report -o json", "{'vault':'" + shared + "'");

    Files.move(unmounted, shared);
    owner.run("backup drill --key " + identity);
    owner.awaitResolved("drill-failed");
  }

  private void assertFormerRecipientsAreNamed(TestNode node) throws Exception {
    String bob = directory.resolve("bob").toString();
    node.ctl("backup", "keygen", bob).mustSucceed();
    node.ctl("backup", "recipients", "add", "bob", bob + ".pub").mustSucceed();
    node.ctl("backup", "now", "--wait", "60s").mustSucceed();
    node.ctl("backup", "recipients", "remove", "bob").mustSucceed();
    node.ctl("backup", "now", "--wait", "60s").mustSucceed();
    String report = node.ctl("backup", "report").mustSucceed();
    var groups = report.lines().filter(line -> line.contains("group 0")).toList();
    assertTrue(groups.getFirst().endsWith("alice"), report);
    assertTrue(groups.get(1).endsWith("alice, bob"), report);
    assertTrue(report.contains("good"), report);
    String recipients = node.ctl("backup", "recipients", "list").mustSucceed();
    assertTrue(recipients.contains("former recipient bob"), recipients);
    node.ctl("backup", "report", "-o", "json").mustSucceed();
  }

  private static String[] restoreArguments(Path identity, List<String> what) {
    var words = new ArrayList<>(List.of("backup", "restore", "--key", "" + identity, "-y"));
    words.addAll(what);
    return words.toArray(new String[0]);
  }

  private static void assertNoPlaintext(Path vault) {
    try (var files = Files.walk(vault)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        assertFalse(text.contains("planted"), file.toString());
      }
    } catch (IOException | UncheckedIOException e) {
      boolean vanished =
          e instanceof NoSuchFileException || e.getCause() instanceof NoSuchFileException;
      if (!vanished || !Files.isDirectory(vault)) {
        throw new AssertionError(e);
      }
      assertNoPlaintext(vault); // The running node has renamed a draft.
    }
  }
}
