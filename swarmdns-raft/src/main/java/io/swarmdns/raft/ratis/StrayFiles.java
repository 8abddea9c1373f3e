package io.swarmdns.raft.ratis;

import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps Ratis away from foreign files in a log's directory, such as an operator's copy of a
/// segment. Files that Ratis ignores stay in place.
final class StrayFiles {
  private static final Logger LOG = LoggerFactory.getLogger(StrayFiles.class);

  /// The names that Ratis reads as segments, which include `log_inprogress_0.bak`.
  private static final Pattern RATIS_SEGMENT =
      Pattern.compile("log_\\d+-\\d+|log_inprogress_\\d+(\\..*)?");

  private static final Pattern OWN_SNAPSHOT =
      Pattern.compile("(damaged-)?snapshot\\.\\d+_\\d+(\\.md5)?");

  private StrayFiles() {}

  /// Prepares a closed log for Ratis.
  ///
  /// @throws IOException if another log is stored beside this one, because Ratis would open both
  static void clear(LogDirectory directory) throws IOException {
    for (var path : list(directory.storage())) {
      if (Files.isDirectory(path) && isOtherLog(name(path), directory.group())) {
        throw new IOException(
            "%s is the log of another cluster or placement group; move it out of %s"
                .formatted(path, directory.storage()));
      }
    }
    for (var path : list(directory.current())) {
      if (RATIS_SEGMENT.matcher(name(path)).matches() && SegmentFile.of(path).isEmpty()) {
        moveAway(path, directory);
      }
    }
    clearSnapshots(directory);
  }

  /// Ratis deletes the whole snapshot directory when it installs a snapshot or formats a log.
  static void clearSnapshots(LogDirectory directory) throws IOException {
    for (var path : list(directory.snapshots())) {
      if (!OWN_SNAPSHOT.matcher(name(path)).matches()) {
        moveAway(path, directory);
      }
    }
  }

  private static boolean isOtherLog(String name, UUID group) {
    try {
      return !UUID.fromString(name).equals(group);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private static void moveAway(Path file, LogDirectory directory) throws IOException {
    var stray = directory.root().resolve("stray");
    DurableFiles.createDirectories(stray);
    var target = stray.resolve(name(file));
    for (int number = 1; Files.exists(target, LinkOption.NOFOLLOW_LINKS); number++) {
      target = stray.resolve(name(file) + "-" + number);
    }
    DurableFiles.rename(file, target);
    LOG.warn("{} is not part of the replicated log, and was moved to {}", file, target);
  }

  private static String name(Path path) {
    return path.getFileName().toString();
  }

  private static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var paths = Files.list(directory)) {
      return paths.toList();
    }
  }
}
