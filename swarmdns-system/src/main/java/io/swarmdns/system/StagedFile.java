package io.swarmdns.system;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.util.UUID;

/// A temporary file that gets its final name atomically and durably when it is complete. The caller
/// writes to [#path], closes its stream, and calls [#replace] or [#create]. Closing an unfinished
/// file deletes it.
public final class StagedFile implements Closeable {
  private final Path path;

  /// Creates an empty file, and replaces the remains of an interrupted attempt.
  ///
  /// @param path a name on the file system of the final name
  /// @param attributes the attributes that the file has from the start, such as its permissions
  public StagedFile(Path path, FileAttribute<?>... attributes) throws IOException {
    Files.deleteIfExists(path);
    this.path = Files.createFile(path, attributes);
  }

  /// Creates a hidden file with a random name, for a directory that belongs to the user.
  public static StagedFile in(Path directory, FileAttribute<?>... attributes) throws IOException {
    return new StagedFile(
        directory.resolve(".swarmdns-" + UUID.randomUUID() + ".part"), attributes);
  }

  public Path path() {
    return path;
  }

  /// Renames the file, and replaces any existing target.
  public void replace(Path target) throws IOException {
    DurableFiles.sync(path);
    DurableFiles.rename(path, target, StandardCopyOption.ATOMIC_MOVE);
  }

  /// Renames the file.
  ///
  /// @throws FileAlreadyExistsException if the target exists
  public void create(Path target) throws IOException {
    DurableFiles.sync(path);
    DurableFiles.rename(path, target);
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(path);
  }
}
