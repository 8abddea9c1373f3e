package io.swarmdns.bench.cluster;

import static io.swarmdns.bench.cluster.ExternalCommand.run;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A small in-memory file system (tmpfs) for one node's data directory, which a test can fill
/// without affecting other processes. Requires root on Linux.
public final class SmallDisk implements AutoCloseable {
  private static final int BLOCK_BYTES = 1 << 20;

  private final Path mount;

  private SmallDisk(Path mount) {
    this.mount = mount;
  }

  /// Unmounts all file systems below the directory. An earlier test run that was killed might have
  /// left some mounted.
  public static void unmountBelow(Path directory) throws IOException, InterruptedException {
    for (String line : Files.readAllLines(Path.of("/proc/mounts")).reversed()) {
      String mount = line.split(" ", 3)[1];
      if (Path.of(mount).startsWith(directory.toAbsolutePath())) {
        run("umount", "--lazy", mount);
      }
    }
  }

  /// Mounts a new file system of the given size.
  public static SmallDisk mount(Path mount, int mebibytes)
      throws IOException, InterruptedException {
    Files.createDirectories(mount);
    run("mount", "-t", "tmpfs", "-o", "size=" + mebibytes + "m", "swarm", mount.toString());
    return new SmallDisk(mount);
  }

  /// Returns the data directory to configure for the node.
  public Path data() {
    return mount.resolve("data");
  }

  private Path filler() {
    return mount.resolve("filler");
  }

  /// Fills the file system completely.
  public void fill() throws IOException {
    fill(filler());
  }

  /// Writes a file until its file system is full.
  public static void fill(Path filler) throws IOException {
    byte[] block = new byte[BLOCK_BYTES];
    try (OutputStream out = Files.newOutputStream(filler)) {
      while (true) {
        out.write(block);
      }
    } catch (IOException e) {
      if (!Files.exists(filler)) {
        throw e;
      }
      // The write failed because the file system is full, as intended.
    }
  }

  /// Frees the space that [#fill] used.
  public void free() throws IOException {
    Files.deleteIfExists(filler());
  }

  /// Unmounts the file system lazily. If the node is still running, the file system is released
  /// only when the node exits.
  @Override
  public void close() throws IOException {
    try {
      run("umount", "--lazy", mount.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
