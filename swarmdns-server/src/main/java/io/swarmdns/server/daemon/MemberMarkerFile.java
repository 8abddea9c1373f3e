package io.swarmdns.server.daemon;

import io.swarmdns.gossip.identity.IdentityException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A file beside the configuration that says that this machine is a node of a swarm. The data
/// directory says it, too, but may be on a disk that is not mounted; the node would then run alone,
/// and refuse every query.
public record MemberMarkerFile(Path file) {
  private static final String SUFFIX = ".member";

  public static MemberMarkerFile forConfig(Path configuration) {
    return new MemberMarkerFile(configuration.resolveSibling(configuration.getFileName() + SUFFIX));
  }

  /// Leaves the mark where that may be written: a node works without.
  public void write(String node, String cluster, Path dataDirectory) {
    try {
      Files.writeString(
          file,
          """
          # This machine is the node %s of the swarm %s, with its data in
          # %s
          # While this file is here, swarmdnsd run does not start the node without that data.
          """
              .formatted(node, cluster, dataDirectory.toAbsolutePath().normalize()));
    } catch (IOException _) {
      // A configuration that is not this user's to change.
    }
  }

  /// @param dataDirectory in which no identity was found
  /// @throws IdentityException when the mark is there
  public void requireAbsent(Path dataDirectory) throws IdentityException {
    if (Files.exists(file)) {
      throw new IdentityException(
          "this machine is a node of a swarm, as "
              + file
              + " says, but "
              + dataDirectory
              + " does not hold its identity. Is a disk not mounted, or node.data-directory another"
              + " one? To run the node alone, or to let it join anew, delete that file");
    }
  }
}
