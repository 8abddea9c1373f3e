package io.swarmdns.server.daemon;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.backup.vault.FileStatus;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.OwnVault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.system.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Manages the files that record the progress of bootstrap, and searches for evidence of an earlier
/// cluster. Such evidence prevents the node from creating a new cluster. Not thread-safe.
final class BootstrapFiles {
  private final Path data;
  private final MemberMarkerFile marker;
  private final List<VaultPlace> backupLocations;
  private final Map<VaultPlace, OwnVault> vaults = new HashMap<>();

  /// @param file the configuration file
  BootstrapFiles(Configuration configuration, Path file) {
    data = configuration.node().dataDirectory().toAbsolutePath().normalize();
    marker = MemberMarkerFile.forConfig(file);
    backupLocations = configuration.backup().vaults();
  }

  /// Returns the directory for bootstrap state. Bootstrap creates this directory before the node
  /// starts to wait for a cluster.
  static Path directory(Path dataDirectory) {
    return dataDirectory.resolve("bootstrap");
  }

  /// Returns the file to which the founding node writes the root key.
  Path rootKey() {
    return outputDirectory().resolve("swarm-root.key");
  }

  /// Returns a warning while the root key that bootstrap has created is still on this node. Unlike
  /// the output of `swarmdnsd init`, the log line about the key is easy to miss.
  Optional<Problem> rootKeyWarning() {
    return Files.exists(founded()) && Files.exists(rootKey())
        ? Optional.of(
            new Problem(ProblemKind.ROOT_KEY, "the cluster's root key is still in " + rootKey()))
        : Optional.empty();
  }

  /// Returns the file to which the founding node writes the first administrator's identity.
  Path adminIdentity() {
    return outputDirectory().resolve("admin.pem");
  }

  /// Returns the directory for the root key and the administrator's identity. As with `swarmdnsd
  /// init`, this is the parent of the data directory. If the parent is not writable, for example
  /// because the data directory is a container volume, the data directory itself is used.
  private Path outputDirectory() {
    var parent = data.getParent();
    return parent != null && Files.isWritable(parent) ? parent : data;
  }

  /// Records that this node has discovered an existing cluster and is about to join it. The cluster
  /// might enrol the node even if the reply is lost. From now on, and also after a restart, the
  /// node therefore never treats itself as new, and does not create a second cluster.
  void beginEnrolment(String rootFingerprint) throws IOException {
    if (!Files.exists(enrolling())) {
      PrivateFiles.write(enrolling(), rootFingerprint + "\n");
    }
  }

  /// Records that this node is creating a cluster.
  void beginFounding() throws IOException {
    PrivateFiles.write(founding(), "");
  }

  /// Records that this node has created the cluster, by renaming any marker file `founding` to
  /// `founded`. The script `config/compose/node.sh` checks for `founded`.
  void endFounding() throws IOException {
    if (Files.exists(founding())) {
      DurableFiles.rename(founding(), founded(), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private Path founded() {
    return directory(data).resolve("founded");
  }

  private Path enrolling() {
    return directory(data).resolve("enrolling");
  }

  private Path founding() {
    return directory(data).resolve("founding");
  }

  /// Returns a description of the evidence that a cluster has existed before; empty if there is
  /// none.
  Optional<String> evidence() {
    return localEvidence()
        .or(() -> backupLocations.stream().flatMap(place -> backupsIn(place).stream()).findFirst());
  }

  /// Like [#evidence], but ignores the backup locations.
  Optional<String> localEvidence() {
    var traces =
        Files.exists(founding())
            ? List.of(enrolling(), marker.file())
            : List.of(enrolling(), marker.file(), rootKey(), adminIdentity());
    return traces.stream()
        .filter(Files::exists)
        .findFirst()
        .map(file ->
            "the file "
                + file
                + " shows that a cluster already exists; start that cluster's nodes,"
                + " or move the file away if the cluster no longer exists");
  }

  private Optional<String> backupsIn(VaultPlace place) {
    try {
      if (place instanceof VaultPlace.Directory(var path) && !FileStatus.isDirectory(path)) {
        return Optional.of("the backup location " + place + " does not exist; mount or create it");
      }
      var vault = vaults.get(place);
      if (vault == null) {
        vault = place.find();
        vaults.put(place, vault);
      }
      return vault.list(ObjectName.POINTS).isEmpty() && vault.parts().isEmpty()
          ? Optional.empty()
          : Optional.of(
              place
                  + " holds backups of an earlier cluster; start that"
                  + " cluster's nodes, or use swarmdnsd restore --from VAULT --key FILE (with Helm: restore.enabled)");
    } catch (IOException e) {
      return Optional.of("cannot check " + place + " for earlier backups: " + FailureText.of(e));
    }
  }
}
