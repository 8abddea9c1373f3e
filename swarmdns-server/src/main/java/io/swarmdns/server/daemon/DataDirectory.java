package io.swarmdns.server.daemon;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/// A node's data directory, locked so that only one node uses it at a time.
///
/// The lock is an operating system file lock, so it is released when the process exits or crashes.
public final class DataDirectory implements AutoCloseable {
  private static final String LOCK_FILE = "lock";

  private static final String IMAGE_FILE = "zones.image";

  private static final String OWNER_ONLY = "rwx------";

  private final Path directory;
  private final FileChannel channel;

  private DataDirectory(Path directory, FileChannel channel) {
    this.directory = directory;
    this.channel = channel;
  }

  public Path path() {
    return directory;
  }

  /// Returns the file that caches the zone images.
  Path imageFile() {
    return directory.resolve(IMAGE_FILE);
  }

  /// Returns whether a node has run in this directory before. Waiting for bootstrap and an
  /// unfinished `init` or `join` do not count.
  public static boolean wasUsed(Path directory) {
    return Files.exists(directory.resolve(LOCK_FILE))
        && !Files.exists(new ClusterFiles(directory).setup().unusedMarker())
        && !Files.exists(BootstrapFiles.directory(directory));
  }

  /// Creates the directory if necessary, and locks it.
  ///
  /// @throws IOException if another process holds the lock, or the directory is not writable
  public static DataDirectory lock(Path directory) throws IOException {
    create(directory);
    Path file = directory.resolve(LOCK_FILE);
    var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (tryLock(channel) == null) {
      channel.close();
      throw new IOException(
          "the data directory "
              + directory
              + " is in use by another node; stop that node, or set"
              + " node.data-directory to a different directory");
    }
    return new DataDirectory(directory, channel);
  }

  /// Locks the directory to found or join a cluster, and completes an interrupted join. Restricts
  /// the directory to its owner, because it will hold private keys. Call [#finishSetup] at the end.
  ///
  /// @throws IOException if locking fails, or if the permissions cannot be changed because another
  ///   user owns the directory
  public static DataDirectory lockForSetup(Path directory) throws IOException {
    var setup = new ClusterFiles(directory).setup();
    if (!Files.exists(directory.resolve(LOCK_FILE))) {
      create(directory);
      PrivateFiles.makeDirectory(setup.directory());
      PrivateFiles.write(setup.unusedMarker(), "");
    }
    var locked = lock(directory);
    try {
      restrict(directory);
      PrivateFiles.makeDirectory(setup.directory());
      setup.completeJoin();
      locked.chownToOwner(); // The node must be able to start if a command run as root is killed.
      return locked;
    } catch (IOException e) {
      locked.close();
      throw e;
    }
  }

  /// Ends the setup of a node that has become a member.
  public void finishSetup() throws IOException {
    chownToOwner();
    new ClusterFiles(directory).setup().finish();
  }

  private static void restrict(Path directory) throws IOException {
    try {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(OWNER_ONLY));
    } catch (UnsupportedOperationException _) {
      // The file system has no POSIX permissions.
    } catch (IOException e) {
      throw new IOException(
          "the data directory "
              + directory
              + " belongs to another user, who could read the node's keys: change"
              + " its owner to the current user (chown), or set"
              + " node.data-directory to a new subdirectory, which the node then creates",
          e);
    }
  }

  /// Creates the directory with access for the owner only. The permissions of an existing directory
  /// are not changed.
  private static void create(Path directory) throws IOException {
    boolean isNew = !Files.exists(directory);
    if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      DurableFiles.createDirectories(directory, DurableFiles.OWNER_ONLY_DIRECTORY);
    } else {
      DurableFiles.createDirectories(directory);
    }
    var parent = directory.toAbsolutePath().getParent();
    if (isNew && parent != null) {
      copyOwner(parent, directory);
    }
  }

  private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null; // another node in this JVM holds the lock
    }
  }

  /// Changes the owner of all files in the data directory to the directory's owner. The node can
  /// then read files that were created by a command run as root.
  private void chownToOwner() throws IOException {
    try (var files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        copyOwner(directory, file);
      }
    } catch (UncheckedIOException _) {
      // The current user lacks permission to read one of the subdirectories.
    }
  }

  /// Gives `file` the owner and group of `example`. Does nothing if the file system has no owners,
  /// or if the current user lacks permission to change the owner.
  private static void copyOwner(Path example, Path file) throws IOException {
    try {
      var owner = Files.readAttributes(example, PosixFileAttributes.class);
      if (!Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(owner.owner())) {
        Files.setAttribute(file, "posix:owner", owner.owner(), LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(file, "posix:group", owner.group(), LinkOption.NOFOLLOW_LINKS);
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          DurableFiles.sync(file);
        } else if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
          DurableFiles.syncDirectory(file);
        }
      }
    } catch (FileSystemException | UnsupportedOperationException _) {
      // The file keeps its current owner.
    }
  }

  @Override
  public void close() throws IOException {
    try {
      chownToOwner();
    } finally {
      channel.close();
    }
  }
}
