package io.swarmdns.testkit.fault;

import io.swarmdns.system.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A directory tree that simulates a kill or a power cut at any step. A power cut keeps only what
/// POSIX guarantees: the content of a file and the names in a directory as of their last sync.
/// Thread-safe.
public final class CrashingDisk implements Faults, AutoCloseable {
  /// The state after a kill differs only between these calls.
  public static final Set<Operation> CHANGES =
      Set.of(Operation.WRITE, Operation.LINK, Operation.MOVE, Operation.DELETE);

  /// The state after a power cut differs only between these calls.
  public static final Set<Operation> SYNCS = Set.of(Operation.SYNC);

  /// The log writes and syncs these files with `RandomAccessFile`, which no file system provider
  /// can observe. Their content counts as synced, but their names do not.
  private static final String UNOBSERVED = "log_.*|raft-meta\\.copy";

  private final Path root;
  private final Map<Object, Inode> inodes = new HashMap<>();
  private Set<Operation> counted = Set.of();
  private long remainingSteps = Long.MAX_VALUE;

  /// The synced state of a file or a directory.
  private static final class Inode {
    /// Keeps the file open, so that its inode number is not reused.
    final FileChannel channel;

    final boolean isDirectory;
    final Set<PosixFilePermission> permissions;
    final Map<String, Inode> children = new HashMap<>();
    byte[] content = new byte[0];

    Inode(Path path) throws IOException {
      channel = FileChannel.open(path);
      isDirectory = Files.isDirectory(path);
      permissions = Files.getPosixFilePermissions(path);
    }
  }

  /// @param root an existing directory, whose current contents count as synced
  public CrashingDisk(Path root) throws IOException {
    this.root = root;
    for (var path : FileTrees.bottomUp(root)) {
      sync(path);
    }
  }

  /// Returns the root directory for the code under test.
  public Path root() {
    return new FaultyFileSystem(this, InstantSource.system()).wrap(root);
  }

  /// Lets all calls fail after this number of counted calls, as if the process had been killed.
  public synchronized void stopAfter(long steps, Set<Operation> operations) {
    remainingSteps = steps;
    counted = operations;
  }

  public synchronized boolean hasStopped() {
    return remainingSteps < 0;
  }

  @Override
  public synchronized boolean fails(Operation operation, String path) {
    if (counted.contains(operation)) {
      remainingSteps--;
    }
    if (operation == Operation.SYNC && !hasStopped()) {
      try {
        sync(Path.of(path));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return hasStopped();
  }

  private Inode inode(Path path) throws IOException {
    var key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    var inode = inodes.get(key);
    if (inode == null) {
      inode = new Inode(path);
      inodes.put(key, inode);
    }
    return inode;
  }

  private void sync(Path path) throws IOException {
    var inode = inode(path);
    if (!inode.isDirectory) {
      inode.content = Files.readAllBytes(path);
      return;
    }
    inode.children.clear();
    try (var children = Files.newDirectoryStream(path)) {
      for (var child : children) {
        var named = inode(child);
        // A rename is atomic, so the former name disappears.
        inodes.values().forEach(other -> other.children.values().remove(named));
        inode.children.put(child.getFileName().toString(), named);
      }
    }
  }

  private void syncUnobserved() throws IOException {
    for (var path : FileTrees.bottomUp(root)) {
      if (path.getFileName().toString().matches(UNOBSERVED)) {
        sync(path);
      }
    }
  }

  /// Returns the files and directories that a power cut would remove, change or bring back.
  public synchronized List<Path> unsynced() throws IOException {
    syncUnobserved();
    var found = new ArrayList<Path>();
    for (var path : FileTrees.bottomUp(root)) {
      var inode = inode(path);
      var name = path.getFileName().toString();
      if (!path.equals(root) && !inode.equals(inode(path.resolveSibling(".")).children.get(name))) {
        found.add(path);
      } else if (inode.isDirectory) {
        inode.children.keySet().stream()
            .map(path::resolve)
            .filter(Files::notExists)
            .forEach(found::add);
      } else if (!Arrays.equals(inode.content, Files.readAllBytes(path))) {
        found.add(path);
      }
    }
    return found;
  }

  /// Reverts the tree to its synced state. The instance cannot be used afterwards.
  public synchronized void cutPower() throws IOException {
    syncUnobserved();
    var synced = inode(root);
    FileTrees.delete(root);
    restore(root, synced);
  }

  private static void restore(Path path, Inode inode) throws IOException {
    if (inode.isDirectory) {
      Files.createDirectory(path);
      for (var child : inode.children.entrySet()) {
        restore(path.resolve(child.getKey()), child.getValue());
      }
    } else {
      Files.write(path, inode.content);
    }
    Files.setPosixFilePermissions(path, inode.permissions);
  }

  @Override
  public synchronized void close() throws IOException {
    for (var inode : inodes.values()) {
      inode.channel.close();
    }
  }
}
