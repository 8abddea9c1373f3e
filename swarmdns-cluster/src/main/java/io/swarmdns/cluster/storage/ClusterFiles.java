package io.swarmdns.cluster.storage;

import io.swarmdns.peer.enrolment.BootstrapPlan;
import io.swarmdns.peer.identity.IdentityDirectory;
import io.swarmdns.peer.identity.IdentityException;
import io.swarmdns.peer.identity.PrivateFiles;
import io.swarmdns.proto.RecoveryRecord;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The files in a node's data directory that hold the node's identity, logs and other cluster
/// state.
///
/// @param dataDirectory the node's data directory
public record ClusterFiles(Path dataDirectory) {
  /// Returns the directory with the node's private key, certificate and admission record.
  public IdentityDirectory identity() {
    return new IdentityDirectory(dataDirectory.resolve("identity"));
  }

  /// Returns whether the node has founded or joined a cluster that other nodes can join.
  ///
  /// @throws IOException if the identity directory cannot be read
  public boolean isMember() throws IOException {
    return hasIdentity() && !Files.exists(rootKey());
  }

  /// @throws IOException if the node is a member of a cluster, or the identity directory cannot be
  ///   read
  public void requireNotMember() throws IOException {
    if (isMember()) {
      throw new IdentityException(
          "this machine is already a node of a cluster: "
              + identity().path()
              + " exists. If the node is not running, start it. To abandon that cluster and this copy of its zones, stop the node, and move away "
              + dataDirectory()
              + " and any swarm-root.key and admin.pem beside it");
    }
  }

  public SetupFiles setup() {
    return new SetupFiles(this);
  }

  /// Returns whether the node has an identity. A standalone node creates its identity when it first
  /// receives an admin request.
  public boolean hasIdentity() throws IOException {
    return identity().exists(); // an interrupted init may leave the directory without an identity
  }

  /// The cluster's root key, stored here only while the node is standalone. `swarmdnsd init` moves
  /// the key out of the data directory.
  public Path rootKey() {
    return identity().path().resolve("root.key");
  }

  /// Returns whether the node has never been a member of a cluster with other nodes, and can
  /// therefore run standalone.
  ///
  /// @throws IOException if the identity directory cannot be read, or the node has a log but has
  ///   lost its identity
  public boolean isStandalone() throws IOException {
    if (isMember()) {
      return false;
    }
    if (!hasIdentity() && Files.exists(log())) {
      throw new IdentityException(
          log()
              + " contains a cluster's log, but the node's identity is missing from "
              + identity().path()
              + "; restore the identity from a copy, or remove the node from the cluster and"
              + " join it again. To run the node standalone, move the log directory away");
    }
    return true;
  }

  /// Returns the files that the node used while it was standalone. The zones in these files still
  /// have to be imported into the cluster that the node has joined.
  public ClusterFiles standaloneFiles() {
    return new ClusterFiles(dataDirectory.resolve("before"));
  }

  /// Moves the log and identity of a standalone node to [#standaloneFiles], so that the node can
  /// join another cluster.
  void moveStandaloneFiles() throws IOException {
    var aside = standaloneFiles().dataDirectory();
    if (membership().stream().anyMatch(part -> Files.exists(aside.resolve(part.getFileName())))) {
      vacate(aside); // These files are left from an earlier cluster.
    }
    moveMembership(aside);
  }

  /// Moves the log and identity of a removed node to the subdirectory `removed`, so that the node
  /// can join again. The files of an earlier removal are deleted if the node is not a founder and
  /// no recovery has happened since, so that repeated scaling cannot fill the disk.
  ///
  /// @return the directory with the moved files
  public Path moveRemovedFiles(BootstrapPlan plan) throws IOException {
    var removed = dataDirectory.resolve("removed");
    if (Files.exists(
        new ClusterFiles(removed).identity().path())) { // the earlier move was completed
      if (plan.isRemovable(identity().load().subject().name())
          && recoveries().equals(new ClusterFiles(removed).recoveries())) {
        FileTrees.delete(removed);
      } else {
        vacate(removed);
      }
    }
    Files.deleteIfExists(members());
    identity().deleteIssuerKey();
    moveMembership(removed);
    return removed;
  }

  /// Renames a directory, if it exists, by appending the first unused number.
  public static void vacate(Path directory) throws IOException {
    for (int number = 1; Files.exists(directory); number++) {
      var target = directory.resolveSibling(directory.getFileName() + "-" + number);
      if (!Files.exists(target)) {
        DurableFiles.rename(directory, target);
      }
    }
  }

  /// Returns the recoveries that led to this node's log, oldest first.
  public List<RecoveryRecord> recoveries() throws IOException {
    return identity().readRecoveries().getRecoveriesList();
  }

  /// The file with which the operator lets this node rejoin a recovered cluster.
  public Path rejoinRequest() {
    return dataDirectory.resolve("rejoin");
  }

  private void moveMembership(Path aside) throws IOException {
    DurableFiles.createDirectories(aside);
    for (var part : membership()) {
      DurableFiles.rename(part, aside.resolve(part.getFileName()));
    }
  }

  /// Returns the existing files that belong to the node's identity. The identity comes last, so
  /// that an interrupted move can be repeated.
  private List<Path> membership() {
    return Stream.of(
            log(),
            incarnation(),
            leaderContact(),
            groups(),
            retiredIncarnations(),
            identity().path())
        .filter(Files::exists)
        .toList();
  }

  /// A marker file that exists until this node's zone files have been imported into the cluster.
  public Path zoneImportMarker() {
    return dataDirectory.resolve("take-zone-files");
  }

  /// Requests a one-time import of this node's zone files into the cluster, because the node served
  /// these zones while it was standalone.
  public void requestZoneImport() throws IOException {
    PrivateFiles.write(zoneImportMarker(), "");
  }

  /// Returns whether the node has a log, and so may have zones or settings in addition to its zone
  /// files.
  public boolean hasLog() {
    return Files.exists(log());
  }

  /// The directory with the replicated log and the snapshots of group 0.
  public Path log() {
    return dataDirectory.resolve("log");
  }

  /// The directory with all files of a placement group other than group 0.
  ///
  /// @param founding the generation of the group
  public Path group(int number, int founding) {
    return groups().resolve(number + "." + founding);
  }

  /// Logs of placement groups that were set aside. Only the operator deletes them.
  public Path fencedGroups() {
    return dataDirectory.resolve("fenced");
  }

  /// Reports of changes that this node had committed and the cluster has lost.
  public Path lostChanges() {
    return dataDirectory.resolve("lost-changes");
  }

  /// The file that records the peer address with which the node last started.
  public Path lastAddress() {
    return dataDirectory.resolve("last-address");
  }

  /// The file with the last resolved addresses of the nodes' host names.
  public HostAddressFile hostAddresses() {
    return new HostAddressFile(dataDirectory.resolve("host-addresses"));
  }

  /// The parent directory of all [#group] directories.
  public Path groups() {
    return dataDirectory.resolve("groups");
  }

  /// See [RetiredIncarnations].
  Path retiredIncarnations() {
    return dataDirectory.resolve("incarnations");
  }

  /// The file that counts how often the node has started with an empty log.
  public Path incarnation() {
    return dataDirectory.resolve("beginning");
  }

  /// Returns the address at which other nodes reach this node, as stored by [#saveAddress].
  public Optional<String> detectedAddress() {
    try {
      return Optional.of(Files.readString(address()).strip());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// Stores the address that was detected when the node became a member.
  public void saveAddress(String found) {
    try {
      PrivateFiles.write(address(), found + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path address() {
    return dataDirectory.resolve("address");
  }

  /// The file that lists the last known members of the cluster.
  public Path members() {
    return dataDirectory.resolve("members.txt");
  }

  /// The file that records the time of the last contact with a leader.
  public Path leaderContact() {
    return dataDirectory.resolve("contact");
  }

  /// The file that identifies the cluster's first administrator. Only the founding node has this
  /// file.
  public Path firstAdmin() {
    return dataDirectory.resolve("identity").resolve("first-admin");
  }

  /// A marker file that is written when the node is removed from the cluster. The node does not
  /// start while this file exists.
  public Path removedMarker() {
    return dataDirectory.resolve("identity").resolve("removed");
  }

  /// The Unix socket to which `swarmctl` on this machine connects by default.
  public Path adminSocket() {
    return dataDirectory.resolve("admin.sock");
  }
}
