package io.swarmdns.raft.ratis;

import io.swarmdns.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Deletes the temporary files left by an interrupted snapshot write or installation.
final class SnapshotCleanup {
  private SnapshotCleanup() {}

  /// Cleans up the log's directory. The log must not be open.
  static void deleteLeftovers(LogDirectory directory) throws IOException {
    FileTrees.delete(directory.temporary());
    if (Files.isDirectory(directory.log())) {
      // Ratis moves the old snapshots to sm.tmp* before it installs a new snapshot.
      try (var paths = Files.newDirectoryStream(directory.log(), "sm.tmp*")) {
        for (var path : paths) {
          restoreOrDelete(path, directory.snapshots());
        }
      }
    }
  }

  private static void restoreOrDelete(Path old, Path snapshots) throws IOException {
    if (Files.exists(snapshots)) {
      FileTrees.delete(old);
    } else {
      Files.move(old, snapshots);
    }
  }
}
