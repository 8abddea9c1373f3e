package io.swarmdns.bench.faults;

import io.swarmdns.bench.cluster.Await;
import io.swarmdns.bench.cluster.BenchCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/// Injects faults into one node's process and disk.
record MachineFaults(SoakNode node, SplittableRandom random) {
  private static final int HUNG_MILLIS = 600_000;

  ActiveFault kill() throws InterruptedException {
    node.kill();
    return ActiveFault.down(node, "killed", node::start);
  }

  ActiveFault stop() throws InterruptedException {
    node.stop();
    return ActiveFault.down(node, "stopped", node::start);
  }

  ActiveFault freeze() throws IOException, InterruptedException {
    node.freeze();
    return ActiveFault.down(node, "suspended", node::thaw);
  }

  ActiveFault fillDisk() throws IOException {
    node.disk().fill();
    return ActiveFault.ofDisk(node, "out of disk space", node.disk()::free);
  }

  ActiveFault damageFile() throws IOException, InterruptedException {
    return ActiveFault.down(
        node,
        stopOrKill() + new DataFileCorruptor(node.disk().data()).damageOne(random),
        node::start);
  }

  ActiveFault deleteFile() throws IOException, InterruptedException {
    return ActiveFault.down(
        node,
        stopOrKill() + new DataFileCorruptor(node.disk().data()).deleteOne(random) + " deleted",
        node::start);
  }

  private String stopOrKill() throws InterruptedException {
    return (random.nextBoolean() ? stop() : kill()).description() + ", ";
  }

  ActiveFault hangDisk() throws IOException, InterruptedException {
    if (random.nextBoolean()) {
      node.disk().freeze();
      return ActiveFault.ofDisk(node, "hangs in every write", node.disk()::thaw);
    }
    node.disk().delaySyncs(HUNG_MILLIS);
    return ActiveFault.ofDisk(node, "hangs in every sync", node.disk()::endDelay);
  }

  ActiveFault slowDisk() throws IOException {
    int millis = random.nextInt(600, 4_000);
    node.disk().delaySyncs(millis);
    return ActiveFault.ofDisk(node, "needs " + millis + " ms per sync", node.disk()::endDelay);
  }

  /// Restarts the node with fewer descriptors than it has been using. The node may refuse to start.
  ActiveFault limitDescriptors() throws IOException, InterruptedException {
    long limit;
    try (var open = Files.list(Path.of("/proc/" + node.process().pid(), "fd"))) {
      limit = open.count() - random.nextInt(50);
    }
    node.stop();
    node.startWith(List.of("prlimit", "--nofile=" + limit));
    return ActiveFault.down(
        node,
        "started with " + limit + " file descriptors",
        () -> {
          node.kill();
          node.start();
        });
  }

  /// Deletes the log of group 0, so that the node needs a snapshot. Then cuts the power during the
  /// transfer or just after it.
  ActiveFault cutPowerDuringSnapshot() throws IOException, InterruptedException {
    node.kill();
    var log = node.disk().data().resolve("log");
    BenchCluster.clearDirectory(log);
    node.start();
    Await.until("a snapshot arrives", BenchCluster.TIMEOUT, () -> hasSnapshot(log));
    int millis = random.nextInt(random.nextBoolean() ? 50 : 500);
    Thread.sleep(millis);
    node.disk().cutPower();
    node.kill();
    node.disk().remount();
    return ActiveFault.down(
        node, "lost power " + millis + " ms after a snapshot transfer began", node::start);
  }

  private static boolean hasSnapshot(Path log) throws IOException {
    try (var files = Files.walk(log)) {
      return files.anyMatch(file -> file.getFileName().toString().startsWith("snapshot."));
    } catch (UncheckedIOException _) {
      return false; // the node has just renamed a file
    }
  }
}
