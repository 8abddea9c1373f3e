package io.swarmdns.server.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Where an installed node keeps things, unless its configuration says otherwise: one whose
/// configuration is in `/etc/swarmdns`. So the service, and commands that an administrator types,
/// mean the same node. Of other nodes all is beside the configuration.
///
/// @param root of the file system
record SystemPaths(Path root) {
  private static final Path ETC = Path.of("/etc/swarmdns");

  /// @param configuration the directory that the configuration is in
  static Optional<SystemPaths> of(Path configuration) {
    return configuration.equals(ETC)
        ? Optional.of(new SystemPaths(configuration.getRoot()))
        : Optional.empty();
  }

  /// Nodes that are older than this layout go on where they are: in the directory above, where the
  /// first release's unit had them, or beside the configuration.
  Path dataDirectory() {
    var usual = root.resolve("var/lib/swarmdns/data");
    var known = List.of(usual, root.resolve("var/lib/swarmdns"), root.resolve("etc/swarmdns/data"));
    return known.stream()
        .filter(place -> Files.exists(place.resolve("lock")))
        .findFirst()
        .orElse(usual);
  }

  /// In a directory that the service has while it runs; empty where there is none.
  Optional<Path> adminSocket() {
    return Optional.of(root.resolve("run/swarmdns"))
        .filter(Files::isWritable)
        .map(directory -> directory.resolve("admin.sock"));
  }

  Path queryLog() {
    var logs = root.resolve("var/log/swarmdns");
    return (Files.isDirectory(logs) ? logs : root.resolve("etc/swarmdns")).resolve("queries.log");
  }
}
