package io.swarmdns.cluster.replica;

import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A marker file that preserves [CatchUpTracker#isResyncing] across a restart. The file exists
/// while this node's log may lack changes that clients have already seen. Thread-safe.
final class ResyncMarker {
  private static final Logger LOG = LoggerFactory.getLogger(ResyncMarker.class);
  private static final String FILE_NAME = "outrun";

  private final Path file;
  private volatile boolean isSet;

  ResyncMarker(Path logDirectory) {
    file = logDirectory.resolveSibling(FILE_NAME);
    isSet = Files.exists(file);
  }

  boolean isSet() {
    return isSet;
  }

  /// Creates or deletes the file. After a failure [#isSet] is unchanged, so the caller retries.
  synchronized void update(CatchUpTracker catchUp) {
    boolean isResyncing = catchUp.isResyncing();
    try {
      if (isResyncing) {
        PrivateFiles.write(file, "");
      } else {
        Files.deleteIfExists(file);
      }
      isSet = isResyncing;
    } catch (IOException e) {
      LOG.debug("cannot update {}: {}", file, ExceptionText.of(e));
    }
  }
}
