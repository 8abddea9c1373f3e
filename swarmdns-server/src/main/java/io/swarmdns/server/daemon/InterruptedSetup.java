package io.swarmdns.server.daemon;

import io.swarmdns.cluster.storage.ClusterFiles;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;

/// Lets a node start after `init`, `join`, a restore or bootstrap was interrupted. The node starts
/// either as a member, or with the standalone data that it had before.
public final class InterruptedSetup {
  private InterruptedSetup() {}

  /// Completes a setup that had already obtained the node's identity.
  ///
  /// @param file the configuration file
  public static void resume(Configuration configuration, Path file) throws IOException {
    var files = new ClusterFiles(configuration.node().dataDirectory());
    var setup = files.setup();
    if (!setup.exists()) {
      return;
    }
    if (files.isMember() || setup.isJoinPending()) {
      try (var directory = DataDirectory.lock(files.dataDirectory())) {
        setup.completeJoin();
        new BootstrapFiles(configuration, file).endFounding();
        directory.finishSetup();
      }
    } else if (configuration.bootstrap().plan().isEmpty()) {
      DurableFiles.delete(setup.unusedMarker()); // The node is about to run standalone.
    }
  }
}
