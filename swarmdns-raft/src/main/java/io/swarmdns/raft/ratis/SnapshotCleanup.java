package io.swarmdns.raft.ratis;

import io.swarmdns.system.DurableFiles;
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
      // Ratis moves the old snapshots to sm.tmpDATE-TIME before it installs a new snapshot.
      try (var paths = Files.newDirectoryStream(directory.log(), "sm.tmp[0-9]*_[0-9][0-9][0-9]")) {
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
      DurableFiles.rename(old, snapshots);
    }
  }
}
