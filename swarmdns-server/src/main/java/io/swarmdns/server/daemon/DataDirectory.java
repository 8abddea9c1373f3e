package io.swarmdns.server.daemon;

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

/// A directory that belongs to one node at a time.
///
/// The lock is the kernel's and goes with the process, however that ends.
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

  /// Where the images of the zones are kept.
  Path imageFile() {
    return directory.resolve(IMAGE_FILE);
  }

  /// Whether a node has run in the directory before. Waiting for a cluster does not count.
  public static boolean wasUsed(Path directory) {
    return Files.exists(directory.resolve(LOCK_FILE))
        && !Files.exists(BootstrapFiles.directory(directory));
  }

  /// Makes the directory if there is none, and takes it.
  ///
  /// @throws IOException when another process has it, or it cannot be written
  public static DataDirectory lock(Path directory) throws IOException {
    create(directory);
    Path file = directory.resolve(LOCK_FILE);
    var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (tryLock(channel) == null) {
      channel.close();
      throw new IOException(
          directory
              + " is in use by another node; stop that one, or set node.data-directory to a"
              + " directory of this node's own");
    }
    return new DataDirectory(directory, channel);
  }

  /// The same for a directory in which secrets are to lie: other users are kept out of one that is
  /// there, too.
  ///
  /// @throws IOException also when they cannot be, because the directory is another user's
  public static DataDirectory lockPrivate(Path directory) throws IOException {
    var locked = lock(directory);
    try {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(OWNER_ONLY));
    } catch (UnsupportedOperationException _) {
      return locked; // there are no such rights here
    } catch (IOException e) {
      locked.close();
      throw new IOException(
          directory
              + " belongs to another user, who could read the node's keys: make it this user's own"
              + " (chown), or set node.data-directory to a directory inside it, which is made",
          e);
    }
    return locked;
  }

  /// What the node keeps is nobody else's business. A directory that is there stays as it is.
  private static void create(Path directory) throws IOException {
    boolean isNew = !Files.exists(directory);
    if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      var mode = PosixFilePermissions.fromString(OWNER_ONLY);
      Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(mode));
    } else {
      Files.createDirectories(directory);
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
      return null; // a node in this very process
    }
  }

  /// What root has made in the directory of the node's user is that user's: the node is to read it.
  private void chownToOwner() throws IOException {
    try (var files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        copyOwner(directory, file);
      }
    } catch (UncheckedIOException _) {
      // A directory in it that is not for this user.
    }
  }

  /// Does nothing where there are no owners, or this user is not root and may not.
  private static void copyOwner(Path example, Path file) throws IOException {
    try {
      var owner = Files.readAttributes(example, PosixFileAttributes.class);
      if (!Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(owner.owner())) {
        Files.setAttribute(file, "posix:owner", owner.owner(), LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(file, "posix:group", owner.group(), LinkOption.NOFOLLOW_LINKS);
      }
    } catch (FileSystemException | UnsupportedOperationException _) {
      // Then it stays whose it is.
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
