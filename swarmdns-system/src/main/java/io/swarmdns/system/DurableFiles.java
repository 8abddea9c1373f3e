package io.swarmdns.system;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/// Changes files and directories so that the change survives a power cut once the method has
/// returned. Syncing a file does not sync its name, so each method also syncs the directory.
///
/// No other class renames files. [StagedFile] replaces files that are too large for [#write].
public final class DurableFiles {
  public static final FileAttribute<?> OWNER_ONLY_FILE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
  public static final FileAttribute<?> OWNER_ONLY_DIRECTORY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private static final int CONCURRENT_SYNCS_MAX = 64;

  private DurableFiles() {}

  /// Creates or replaces a file atomically. Concurrent calls for one file are not allowed, because
  /// they would share the temporary file `NAME.new`.
  public static void write(Path file, byte[] content, FileAttribute<?>... attributes)
      throws IOException {
    try (var staged =
        new StagedFile(file.resolveSibling(file.getFileName() + ".new"), attributes)) {
      Files.write(staged.path(), content);
      staged.replace(file);
    }
  }

  /// Renames a file or a directory, whose content must already be synced. Without options, the
  /// target must not exist.
  public static void rename(Path source, Path target, CopyOption... options) throws IOException {
    Files.move(source, target, options);
    syncDirectory(parent(target));
    if (!parent(source).equals(parent(target))) {
      syncDirectory(parent(source));
    }
  }

  /// Renames a file atomically, and replaces any existing target. A power cut can undo the change,
  /// unless the caller syncs it.
  public static void renameWithoutSync(Path source, Path target) throws IOException {
    Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
  }

  /// Deletes a file, if it exists.
  public static void delete(Path file) throws IOException {
    if (Files.deleteIfExists(file)) {
      syncDirectory(parent(file));
    }
  }

  /// Creates a directory and its missing ancestors.
  public static void createDirectories(Path directory, FileAttribute<?>... attributes)
      throws IOException {
    var parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      createDirectories(parent, attributes);
      Files.createDirectories(directory, attributes);
      syncDirectory(parent);
    }
  }

  /// Syncs a file's content and attributes, but not its name. An interrupt does not abort the call,
  /// so that a shutdown does not look like a disk failure.
  public static void sync(Path file) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (ClosedByInterruptException _) {
      Thread.interrupted();
      try {
        sync(file);
      } finally {
        Thread.currentThread().interrupt();
      }
    }
  }

  /// Syncs the names in a directory, unless that is impossible: a directory can be writable but
  /// unreadable, and some mounts reject the call with EINVAL.
  public static void syncDirectory(Path directory) throws IOException {
    try {
      sync(directory);
    } catch (IOException e) {
      // Java reports the error number only as text.
      boolean isUnsupported = String.valueOf(e.getMessage()).startsWith("Invalid argument");
      if (!isUnsupported && !(e instanceof AccessDeniedException)) {
        throw e;
      }
    }
  }

  /// Syncs many files concurrently, so that the file system can combine their commits.
  public static void syncAll(List<Path> paths) throws IOException {
    var failures =
        paths.stream()
            .gather(Gatherers.mapConcurrent(CONCURRENT_SYNCS_MAX, DurableFiles::trySync))
            .flatMap(Optional::stream)
            .toList();
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  private static Optional<IOException> trySync(Path path) {
    try {
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        syncDirectory(path);
      } else if (!Files.isSymbolicLink(path)) {
        sync(path);
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e);
    }
  }

  /// Syncs a directory with its name and all its contents.
  public static void syncTree(Path root) throws IOException {
    syncAll(FileTrees.bottomUp(root));
    syncDirectory(parent(root));
  }

  private static Path parent(Path path) {
    var absolute = path.toAbsolutePath();
    var parent = absolute.getParent();
    return parent == null ? absolute : parent;
  }
}
