package io.swarmdns.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Finds directories in which this process cannot create files.
public final class WritableDirectories {
  private WritableDirectories() {}

  /// Checks a directory, if it exists, and `depth` levels of subdirectories.
  public static void require(Path directory, int depth) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try {
      if (!Files.isWritable(directory)) {
        throw new IOException(
            "%s belongs to user ID %s, and user %s cannot write to it; correct its owner, mode or mount options. Machines that share a directory need the same user ID"
                .formatted(
                    directory,
                    Files.getAttribute(directory, "unix:uid"),
                    System.getProperty("user.name")));
      }
      if (depth > 0) {
        try (var children = Files.newDirectoryStream(directory)) {
          for (var child : children) {
            require(child, depth - 1);
          }
        }
      }
    } catch (NoSuchFileException _) {
      // The directory has just been deleted.
    }
  }
}
