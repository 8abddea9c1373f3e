package io.swarmdns.server.it.recovery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.swarmdns.server.it.TestCluster;
import io.swarmdns.server.it.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Type;

/// Tests nodes whose data directory is on a full file system. Requires permission to mount a tmpfs.
final class FullDiskIT {
  private static final int INODES = 200;

  @Test
  void aClusterMemberStartsOnAFullDisk() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.add("n1");
      try (var disk = new Disk(node)) {
        node.init();
        node.start();
        cluster.await("the node is ready", node::isReady);
        var file = node.configuration().resolveSibling("a.zone");
        Files.writeString(
            file, "@ 60 SOA ns.example. h 1 7200 900 1209600 60\n@ 60 NS ns.example.\n");
        node.ctl("zone", "import", "a.test", file.toString()).mustSucceed();
        node.ctl("zone", "sign", "a.test").mustSucceed();
        node.ctl("record", "set", "a.test", "www", "A", "192.0.2.1").mustSucceed();
        cluster.await("the zone is signed", () -> hasKeys(node));
        node.stop();

        disk.fill();
        node.start();
        cluster.await("the node answers queries", () -> node.answers("www.a.test.", "192.0.2.1"));
        assertTrue(hasKeys(node));
        cluster.await(
            "status reports the full disk", () -> node.ctl("status").text().contains("disk"));
        var status = node.ctl("status").text();
        assertFalse(
            status.contains("zones can be changed")
                || status.contains("and can be changed")
                || status.contains("token create"),
            status);

        disk.free();
        cluster.await(
            "the node accepts changes",
            () -> node.ctl("record", "set", "a.test", "www", "A", "192.0.2.2").code() == 0);
        cluster.await("the node serves the change", () -> node.answers("www.a.test.", "192.0.2.2"));
      }
    }
  }

  private static boolean hasKeys(TestNode node) throws IOException {
    return !node.query("a.test.", Type.DNSKEY).orElse(List.of()).isEmpty();
  }

  @Test
  void aSingleNodeCreatesItsSocketAndItsLogWhenThereIsSpace() throws Exception {
    try (var cluster = new TestCluster().inProcess()) {
      var node = cluster.add("n1");
      Files.createDirectory(node.configuration().resolveSibling("zones"));
      try (var disk = new Disk(node)) {
        Files.createFile(node.data().resolve("lock")); // the node has run before
        disk.fill();
        node.start();
        cluster.await(
            "the node logs that it cannot create its socket",
            () -> node.logTail().contains("swarmctl can connect again"));
        cluster.await("the node is ready", node::isReady);

        disk.freeInodes();
        cluster.await(
            "the admin socket exists", () -> Files.exists(node.data().resolve("admin.sock")));
        assertNotEquals(0, node.ctl("status", "--timeout", "1s").code());
        assertFalse(Files.exists(node.data().resolve("identity")));

        disk.free();
        node.ctl("zone", "create", "a.test", "--ns", "ns.example.").mustSucceed();
      }
    }
  }

  /// A tmpfs that is mounted on a node's data directory. Closing it stops the node.
  private static final class Disk implements AutoCloseable {
    private final TestNode node;
    private final List<Path> ballast = new ArrayList<>();

    Disk(TestNode node) throws IOException {
      this.node = node;
      var data = Files.createDirectory(node.data()).toString();
      var options = "size=64m,mode=700,nr_inodes=" + INODES;
      assumeTrue(
          run("mount", "-t", "tmpfs", "-o", options, "tmpfs", data) == 0,
          "not permitted to mount a file system");
    }

    private static int run(String... command) throws IOException {
      return new ProcessBuilder(command).start().onExit().join().exitValue();
    }

    private Path addFile() throws IOException {
      var file = Files.createFile(node.data().resolve("ballast" + ballast.size()));
      ballast.add(file);
      return file;
    }

    /// Uses up the inodes too: on other file systems, new files and directories need blocks.
    void fill() throws IOException {
      var file = addFile();
      Files.write(file, new byte[Math.toIntExact(file.toFile().getUsableSpace())]);
      assertThrows(
          IOException.class,
          () -> {
            for (int i = 0; i < INODES; i++) {
              addFile();
            }
          });
    }

    void freeInodes() throws IOException {
      while (ballast.size() > 1) {
        Files.delete(ballast.removeLast());
      }
    }

    void free() throws IOException {
      freeInodes();
      Files.delete(ballast.removeLast());
    }

    @Override
    public void close() throws IOException {
      node.close();
      run("umount", "-l", node.data().toString());
    }
  }
}
