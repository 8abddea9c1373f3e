package io.swarmdns.backup.vault;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Gives finished files their names, and never replaces a file that has such a name already.
///
/// A hard link does that in one step. exFAT, FAT, and many network and FUSE mounts have none: files
/// are renamed there, which would replace others, so one process at a time looks first.
/// Thread-safe, also towards other processes.
final class ExclusiveRename {
  /// Who holds the lock renames one file, so after this time its machine hangs, or is gone and the
  /// file server does not know. Backups are worth more then than the lock, which only matters where
  /// two give different files the same name at the same moment.
  private static final long LOCK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long RETRY_MILLIS = 20;

  /// By lock file: Java refuses to lock a file twice in one process instead of waiting.
  private static final Map<Path, Object> MONITORS = new ConcurrentHashMap<>();

  private final Path lockFile;
  private final Links links;

  /// Makes hard links, where the file system has them.
  @FunctionalInterface
  interface Links {
    void create(Path link, Path existing) throws IOException;
  }

  /// @param lockFile made when it is needed
  ExclusiveRename(Path lockFile, Links links) {
    this.lockFile = lockFile.toAbsolutePath().normalize();
    this.links = links;
  }

  /// Afterwards the file may have its old name, too.
  ///
  /// @return false when another file has the name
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

  /// Whether it was only this one link that could not be made. The reason that an exception gives
  /// is for people, and differs from one kind of mount to the next.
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
        if (Files.exists(name)) {
          return false;
        }
        Files.move(file, name, StandardCopyOption.ATOMIC_MOVE);
        return true;
      }
    }
  }

  /// The lock ends with the channel.
  private static void lock(FileChannel channel) throws IOException {
    long start = System.nanoTime();
    try {
      while (channel.tryLock() == null && System.nanoTime() - start < LOCK_TIMEOUT_NANOS) {
        Thread.sleep(RETRY_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while another process held " + channel, e);
    } catch (IOException e) {
      // There are mounts without locks, too. See PATIENCE_NANOS for what that means.
    }
  }
}
