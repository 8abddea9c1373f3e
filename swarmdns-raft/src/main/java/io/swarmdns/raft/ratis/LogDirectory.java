package io.swarmdns.raft.ratis;

import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/// The file layout of a log: the storage layout of Ratis inside a root directory.
///
/// @param root the configured log directory
/// @param group the Raft group ID, which names the log's subdirectory
record LogDirectory(Path root, UUID group) {

  /// Returns the Ratis storage directory.
  Path storage() {
    return root.resolve("raft");
  }

  /// Returns the directory that contains all files of this log.
  Path log() {
    return storage().resolve(group.toString());
  }

  /// Returns the directory with the segments, the term and vote, and the configuration.
  Path current() {
    return log().resolve("current");
  }

  /// Returns the file in which Ratis stores the current term and vote.
  Path meta() {
    return current().resolve("raft-meta");
  }

  /// Returns the file in which Ratis stores the last applied configuration.
  Path configuration() {
    return current().resolve("raft-meta.conf");
  }

  /// Returns the file in which Ratis stores the initial members, until it applies a configuration.
  Path initialMembers() {
    return current().resolve("raft-meta.bootstrap");
  }

  /// Returns the [HardState] file, which is also the fallback if the [#meta] file is corrupt.
  Path hardState() {
    return log().resolve("raft-meta.copy");
  }

  Path snapshots() {
    return snapshotsIn(log());
  }

  /// Returns the snapshot subdirectory of a log directory. The log can be the current log or one
  /// that was moved aside.
  static Path snapshotsIn(Path log) {
    return log.resolve("sm");
  }

  Path temporary() {
    return log().resolve("tmp");
  }

  Path lock() {
    return log().resolve("in_use.lock");
  }

  /// Returns whether a log exists, even a corrupt one. An empty directory, as left by an
  /// interrupted first start, does not count as a log.
  boolean exists() throws IOException {
    if (!Files.isDirectory(current())) {
      return false;
    }
    try (var files = Files.list(current())) {
      return files.findAny().isPresent();
    }
  }

  /// Moves the log's files to a new `lost-N` directory, so that the node can rejoin. Nothing is
  /// deleted.
  ///
  /// @return the new location
  Path moveAside() throws IOException {
    var target = nextAsidePath();
    DurableFiles.rename(log(), target);
    return target;
  }

  /// Copies the log's files to a new `lost-N` directory.
  ///
  /// @return the location of the copy
  Path copyAside() throws IOException {
    var target = nextAsidePath();
    try (var paths = Files.walk(log())) {
      for (var path : (Iterable<Path>) paths::iterator) {
        Files.copy(path, target.resolve(log().relativize(path).toString()));
      }
    }
    DurableFiles.syncTree(target);
    return target;
  }

  /// Returns the newest `lost-N` directory, if any.
  Optional<Path> lastAside() {
    Optional<Path> last = Optional.empty();
    for (int number = 1; Files.exists(root.resolve("lost-" + number)); number++) {
      last = Optional.of(root.resolve("lost-" + number));
    }
    return last;
  }

  private Path nextAsidePath() {
    for (int number = 1; ; number++) {
      var target = root.resolve("lost-" + number);
      if (!Files.exists(target)) {
        return target;
      }
    }
  }
}
