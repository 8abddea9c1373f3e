package io.swarmdns.raft.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.raft.log.LogMember;
import io.swarmdns.raft.log.LogUnavailableException;
import io.swarmdns.raft.log.MemberChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the replicated log on a completely full disk. Requires permission to mount a file system.
@Tag("slow")
final class RatisFullDiskTest {
  private static final String MEBIBYTES = "64";

  @TempDir Path directory;
  private Path disk = Path.of("");
  private Path ballast = Path.of("");
  private RatisCluster cluster;

  @BeforeEach
  void make() throws Exception {
    disk = Files.createDirectory(directory.resolve("n0"));
    Assumptions.assumeTrue(
        run("mount", "-t", "tmpfs", "-o", "size=" + MEBIBYTES + "m", "tmpfs", disk + "") == 0,
        "not permitted to mount a file system");
    ballast = disk.resolve("ballast");
    // Disable the disk reserve, so that the log writes until the disk is full.
    cluster =
        new RatisCluster(directory, options -> options.with(new RatisLogOptions.DiskReserve(0, 0)));
    cluster.start(1);
  }

  @AfterEach
  void close() throws Exception {
    if (cluster != null) {
      cluster.close();
      run("umount", "-l", disk.toString());
    }
  }

  private static int run(String... command) throws Exception {
    return new ProcessBuilder(command).redirectErrorStream(true).start().waitFor();
  }

  private void fill() throws IOException {
    try (var out = Files.newOutputStream(ballast)) {
      for (int bytes = 1 << 20; bytes > 0; bytes /= 2) {
        fill(out, new byte[bytes]);
      }
    }
  }

  private static void fill(java.io.OutputStream out, byte[] bytes) {
    try {
      while (true) {
        out.write(bytes);
      }
    } catch (IOException _) {
      // The disk has no space for another block of this size.
    }
  }

  private void propose(String text) throws Exception {
    cluster.log("n0").propose(text.getBytes(UTF_8)).get(90, TimeUnit.SECONDS);
  }

  @Test
  void aNodeRestartsRepeatedlyOnAFullDisk() throws Exception {
    propose("one");
    propose("two");
    cluster.stop("n0");
    fill();
    for (int round = 0; round < 3; round++) {
      cluster.restart("n0");
      assertInstanceOf(LogHealth.DiskFull.class, cluster.log("n0").status().health());
      assertEquals(List.of("one", "two"), cluster.machine("n0").texts());
      var refusal = assertThrows(ExecutionException.class, () -> propose("three"));
      assertEquals(
          LogUnavailableException.Reason.DISK_FULL,
          assertInstanceOf(LogUnavailableException.class, refusal.getCause()).reason());
      cluster.stop("n0");
    }
    cluster.restart("n0");
    Files.delete(ballast);
    cluster.node("n0").log.reopen();
    cluster.leader();
    propose("three");
    assertEquals(List.of("one", "two", "three"), cluster.machine("n0").texts());
  }

  @Test
  void acknowledgedEntriesSurviveAFullDisk() throws Exception {
    var acknowledged = new ArrayList<String>();
    for (int round = 0; round < 3; round++) {
      var filling = Thread.ofPlatform().start(this::fillOrFail);
      assertThrows(
          ExecutionException.class,
          () -> {
            while (true) {
              String text = acknowledged.size() + " " + "x".repeat(100_000);
              propose(text);
              acknowledged.add(text);
            }
          });
      filling.join();
      cluster.await("the log stops", () -> !cluster.log("n0").status().health().isRunning());
      cluster.stop("n0");
      Files.delete(ballast);
      cluster.restart("n0");
      cluster.leader();
      // The entry that failed may also have been committed.
      assertTrue(cluster.machine("n0").texts().containsAll(acknowledged));
    }
  }

  @Test
  void anotherNodeLeadsWhenTheDiskOfTheLeaderIsFull() throws Exception {
    for (String id : List.of("n1", "n2")) {
      cluster.change(new MemberChange.Add(cluster.join(id)));
      cluster.change(new MemberChange.Promote(id, LogMember.Vote.VOTER));
    }
    propose("one");
    fill();
    cluster.await("another node is the leader", () -> !cluster.leader().equals("n0"));
    cluster.propose("two");
  }

  private void fillOrFail() {
    try {
      fill();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
