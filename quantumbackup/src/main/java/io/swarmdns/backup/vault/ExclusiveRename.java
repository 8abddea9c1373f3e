package io.swarmdns.backup.vault;

import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Moves a finished file to its final name without ever replacing an existing file.
///
/// Creating a hard link does this atomically, but exFAT, FAT, and many network and FUSE mounts have
/// no hard links. On those file systems the file is renamed instead. A rename would replace an
/// existing file, so this class first takes a file lock and checks that the name is unused. Safe
/// for use by several threads and processes.
final class ExclusiveRename {
  /// How long to wait for the lock before continuing without it. The lock is held only for one
  /// rename, so after this time the holder's machine must have hung or crashed without releasing
  /// the lock. Continuing is a small risk, because the lock matters only if two processes store
  /// different files under the same name at the same moment.
  private static final long LOCK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long RETRY_MILLIS = 20;

  /// One monitor per lock file. Java throws an exception, instead of waiting, if one process locks
  /// a file twice.
  private static final Map<Path, Object> MONITORS = new ConcurrentHashMap<>();

  private final Path lockFile;
  private final Links links;

  /// Creates a hard link, or throws an exception if the file system has no hard links.
  @FunctionalInterface
  interface Links {
    void create(Path link, Path existing) throws IOException;
  }

  /// Creates an instance that uses this lock file when hard links are unavailable.
  ///
  /// @param lockFile the lock file, which is created on first use
  ExclusiveRename(Path lockFile, Links links) {
    this.lockFile = lockFile.toAbsolutePath().normalize();
    this.links = links;
  }

  /// Gives a file its final name. If a hard link was used, the old name still exists, and the
  /// caller must delete it.
  ///
  /// @return false if a file with the final name already exists
  boolean rename(Path file, Path name) throws IOException {
    try {
      links.create(name, file);
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    } catch (UnsupportedOperationException | FileSystemException e) {
      if (hasLinks(file)) {
        throw e;
      }
      return move(file, name);
    }
  }

  /// Tests whether the file system supports hard links by creating one. The reason in an exception
  /// cannot be used for this, because its text differs between file systems.
  private boolean hasLinks(Path file) throws IOException {
    Path second = file.resolveSibling(file.getFileName() + "-link");
    try {
      links.create(second, file);
      Files.delete(second);
      return true;
    } catch (UnsupportedOperationException | FileSystemException e) {
      return false;
    }
  }

  private boolean move(Path file, Path name) throws IOException {
    synchronized (MONITORS.computeIfAbsent(lockFile, _ -> new Object())) {
      try (var channel =
          FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lock(channel);
        if (FileStatus.exists(name)) {
          return false;
        }
        DurableFiles.renameWithoutSync(file, name);
        return true;
      }
    }
  }

  /// Tries to lock the file until the timeout expires. Closing the channel releases the lock.
  private static void lock(FileChannel channel) throws IOException {
    long start = System.nanoTime();
    try {
      while (channel.tryLock() == null && System.nanoTime() - start < LOCK_TIMEOUT_NANOS) {
        Thread.sleep(RETRY_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(
          "interrupted while waiting for another process to release the vault's lock file ("
              + channel
              + ")",
          e);
    } catch (IOException e) {
      // Some mounts do not support locks. Continue without the lock; see LOCK_TIMEOUT_NANOS.
    }
  }
}
