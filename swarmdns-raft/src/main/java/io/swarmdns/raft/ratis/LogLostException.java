package io.swarmdns.raft.ratis;

import java.io.IOException;
import java.nio.file.Path;

/// The log on disk is unusable, and may have lost acknowledged entries.
///
/// In a cluster of several nodes, the node moves the log aside and rejoins with a new peer ID.
public final class LogLostException extends IOException {
  private static final long serialVersionUID = 1;

  /// @param directory the log's directory
  public LogLostException(Path directory, String why) {
    super(
        "the replicated log in " + directory + " is unusable: " + why + ". No files were deleted");
  }
}
