package io.swarmdns.backup.vault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/// Reads the status of files for the backup code. `Files.exists` and its relatives return false
/// after any I/O error, so that a failing disk or mount would look like an empty one.
public final class FileStatus {
  private FileStatus() {}

  /// Returns an empty result only if the file is known not to exist.
  public static Optional<BasicFileAttributes> of(Path file, LinkOption... options)
      throws IOException {
    try {
      return Optional.of(Files.readAttributes(file, BasicFileAttributes.class, options));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  public static boolean exists(Path file) throws IOException {
    return of(file).isPresent();
  }

  public static boolean isDirectory(Path file) throws IOException {
    return of(file).filter(BasicFileAttributes::isDirectory).isPresent();
  }
}
