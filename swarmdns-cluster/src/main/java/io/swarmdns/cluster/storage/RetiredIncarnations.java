package io.swarmdns.cluster.storage;

import io.swarmdns.peer.identity.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Remembers the last incarnation of each log that this node has given up. The number of an
/// assignment normally keeps a peer ID from being reused, but that number is missing for the first
/// holders and in the assignments of version 0.2.0, and a recovery of group 0 can lower it.
public record RetiredIncarnations(ClusterFiles files) {
  /// Version 0.2.0 kept no record, and counted from 1 whenever it regained a group.
  private static final int UNRECORDED_MAX = IncarnationFile.PER_NODE / 2;

  /// Must be called before the directory of a placement group is removed.
  public void record(Path group) throws IOException {
    var incarnation = group.resolve(LogLocation.INCARNATION_FILE);
    if (Files.exists(incarnation)) {
      PrivateFiles.makeDirectory(files.retiredIncarnations());
      PrivateFiles.write(file(group), PrivateFiles.read(incarnation));
    }
  }

  /// Returns the highest incarnation that this node may have used during earlier assignments of a
  /// group.
  public int highest(LogLocation location, int predecessors) throws IOException {
    int recorded =
        IncarnationFile.readFile(file(files.group(location.group(), location.founding())));
    return location.assignment() > 0
        ? recorded
        : Math.max(recorded, IncarnationFile.floor(predecessors, 0) + UNRECORDED_MAX);
  }

  private Path file(Path group) {
    return files.retiredIncarnations().resolve(group.getFileName());
  }
}
