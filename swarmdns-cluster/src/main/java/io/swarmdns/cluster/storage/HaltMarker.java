package io.swarmdns.cluster.storage;

import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.raft.log.LogHealth;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file beside a log with the index of the entry that the node has failed to apply. It justifies
/// a cut if the defect occurs only in a running node.
public record HaltMarker(Path log) {
  private static final Logger LOG = LoggerFactory.getLogger(HaltMarker.class);

  private Path file() {
    return log.resolveSibling("failed-entry");
  }

  void update(LogHealth health) {
    try {
      if (health instanceof LogHealth.Halted halted) {
        PrivateFiles.write(file(), halted.index() + "\n");
      } else if (health.isRunning()) {
        delete();
      }
    } catch (IOException e) {
      LOG.warn("cannot update {}: {}", file(), ExceptionText.of(e));
    }
  }

  public boolean names(long index) throws IOException {
    return Files.exists(file()) && PrivateFiles.read(file()).strip().equals(Long.toString(index));
  }

  public void delete()
      throws IOException { // Unlike a deletion, the test does not block on a frozen file system.
    if (Files.exists(file())) {
      Files.deleteIfExists(file());
    }
  }
}
