package io.swarmdns.server.daemon;

import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// A marker file that records that this machine is a cluster member. The file is stored next to the
/// configuration file.
///
/// The data directory also records the membership, but its disk might not be mounted at startup.
/// Without the marker, the node would then start as an empty standalone node and refuse every
/// query.
public record MemberMarkerFile(Path file) {
  private static final String SUFFIX = ".member";

  public static MemberMarkerFile forConfig(Path configuration) {
    return new MemberMarkerFile(configuration.resolveSibling(configuration.getFileName() + SUFFIX));
  }

  /// Writes the marker file if possible. Failures are ignored, because the node works without the
  /// marker.
  public void write(String node, String cluster, Path dataDirectory) {
    try {
      var text =
          """
          # This machine is node %s of cluster %s. Its data directory is
          # %s
          # While this file exists, swarmdnsd run refuses to start without that data.
          """
              .formatted(node, cluster, dataDirectory.toAbsolutePath().normalize());
      DurableFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException _) {
      // The current user lacks permission to write to the configuration directory.
    }
  }

  /// Fails if the marker file exists. Call this method when the node has no cluster identity.
  ///
  /// @param dataDirectory the directory in which no identity was found
  /// @throws IdentityException if the marker file exists
  public void requireAbsent(Path dataDirectory) throws IdentityException {
    if (Files.exists(file)) {
      throw new IdentityException(
          file
              + " marks this machine as a cluster member, but the data directory "
              + dataDirectory
              + " does not contain the node's identity. Check that the disk is mounted"
              + " and that node.data-directory is correct. To run the node"
              + " standalone or to join a cluster again, delete the marker file");
    }
  }
}
