package io.swarmdns.bench.faults;

import static io.swarmdns.bench.cluster.ExternalCommand.run;

import io.swarmdns.bench.cluster.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A node's ext4 file system, which can fill up, slow down, hang and lose power. Its image is in
/// memory, so that the nodes do not compete for one disk.
final class SoakDisk implements AutoCloseable {
  private static final int MEBIBYTES = 256;

  private final SmallDisk memory;
  private final Path image;
  private final Path mount;
  private final Path slowSyncFile;
  private final Path powerCut;

  SoakDisk(SoakSetup setup, int node) throws IOException, InterruptedException {
    var directory = setup.directory().resolve("disk" + node);
    memory = SmallDisk.mount(directory, 2 * MEBIBYTES);
    image = directory.resolve("image");
    mount = Files.createDirectory(directory.resolve("ext4"));
    slowSyncFile = setup.slowSyncFile(node);
    powerCut = setup.tools().resolve("powercut");
    run("mkfs.ext4", "-q", "-m0", "-b4096", image.toString(), MEBIBYTES + "M");
    mount();
  }

  /// Uses a new loop device, because another mount namespace may still hold the file system that
  /// has lost power.
  private void mount() throws IOException, InterruptedException {
    var device = run("losetup", "--find", "--show", image.toString()).strip();
    try {
      run("mount", device, mount.toString());
    } finally {
      run("losetup", "--detach", device); // takes effect after the unmount
    }
  }

  Path data() {
    return mount.resolve("data");
  }

  void fill() throws IOException {
    SmallDisk.fill(mount.resolve("filler"));
  }

  void free() throws IOException {
    Files.deleteIfExists(mount.resolve("filler"));
  }

  void delaySyncs(int millis) throws IOException {
    Files.write(slowSyncFile, new byte[millis]);
  }

  void endDelay() throws IOException {
    Files.delete(slowSyncFile);
  }

  /// Blocks every write until [#thaw].
  void freeze() throws IOException, InterruptedException {
    run("fsfreeze", "--freeze", mount.toString());
  }

  void thaw() throws IOException, InterruptedException {
    run("fsfreeze", "--unfreeze", mount.toString());
  }

  /// Discards all unsynced data, and fails every access until [#remount].
  void cutPower() throws IOException, InterruptedException {
    run(powerCut.toString(), mount.toString());
  }

  void remount() throws IOException, InterruptedException {
    run("umount", mount.toString());
    mount();
  }

  /// Unmounts the image's file system, and with it the image.
  @Override
  public void close() throws IOException {
    memory.close();
  }
}
