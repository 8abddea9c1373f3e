package io.swarmdns.cluster.node;

import io.swarmdns.gossip.identity.IdentityDirectory;
import io.swarmdns.gossip.identity.IdentityException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Where a node keeps what makes it a member of its swarm, in its data directory.
///
/// @param dataDirectory the node's own
public record ClusterFiles(Path dataDirectory) {
  /// Who the node is: its key, its certificate, what it was admitted as.
  public IdentityDirectory identity() {
    return new IdentityDirectory(dataDirectory.resolve("identity"));
  }

  /// Whether the node is one of a swarm that others can join: it has joined, or founded it.
  ///
  /// @throws IOException when that cannot be told
  public boolean isMember() throws IOException {
    return hasIdentity() && !Files.exists(rootKey());
  }

  /// @throws IOException when the node is a member of a swarm, or that cannot be told
  public void requireNotMember() throws IOException {
    if (isMember()) {
      throw new IdentityException(
          identity().path() + " is there already: this machine is a node of a swarm");
    }
  }

  /// Whether the node is anybody: one that is alone is so once it was asked for more than answers.
  public boolean hasIdentity() throws IOException {
    return identity().exists(); // not the directory: an init that was interrupted has left that
  }

  /// The key of the swarm's root, as long as the node is alone: `swarmdnsd init` takes it from
  /// here.
  Path rootKey() {
    return identity().path().resolve("root.key");
  }

  /// Whether the node has never been a member of a swarm with others, so that it can run alone.
  ///
  /// @throws IOException when that cannot be told, or it was a member and who it was is lost
  public boolean isStandalone() throws IOException {
    if (isMember()) {
      return false;
    }
    if (!hasIdentity() && Files.exists(log())) {
      throw new IdentityException(
          log()
              + " is a swarm's log, and the identity of its node is not in "
              + identity().path()
              + ": restore it from a copy, or remove the node from the swarm and let it join anew. To"
              + " run it alone, move the log away");
    }
    return true;
  }

  /// What the node was before it joined: its zones are still to be brought along.
  public ClusterFiles standaloneFiles() {
    return new ClusterFiles(dataDirectory.resolve("before"));
  }

  /// Puts aside what the node was when it was alone, to become one of another swarm.
  public void moveStandaloneFiles() throws IOException {
    var aside = Files.createDirectories(standaloneFiles().dataDirectory());
    for (var part : List.of(log(), incarnation(), leaderContact(), groups(), identity().path())) {
      if (Files.exists(part)) { // the identity is the last: as long as it is here, all is
        Files.move(part, aside.resolve(part.getFileName()));
      }
    }
  }

  /// While this is here, the zones of this node's files are still to be brought into its swarm.
  public Path zoneImportMarker() {
    return dataDirectory.resolve("take-zone-files");
  }

  /// Has the zones of this node's files brought into its swarm, once: it answered for them when it
  /// was alone.
  public void requestZoneImport() throws IOException {
    Files.writeString(zoneImportMarker(), "");
  }

  /// Whether the node has zones or settings of its own, beside what it reads from files.
  public boolean hasLog() {
    return Files.exists(log());
  }

  /// The replicated log and its snapshots.
  Path log() {
    return dataDirectory.resolve("log");
  }

  /// Everything of a placement group other than 0.
  ///
  /// @param founding how often that was begun
  Path group(int number, int founding) {
    return groups().resolve(number + "." + founding);
  }

  /// Logs of placement groups that a recovery has replaced. Only the operator deletes them.
  Path fencedGroups() {
    return dataDirectory.resolve("fenced");
  }

  /// Reports of changes that this node had committed and the cluster has lost.
  public Path lostChanges() {
    return dataDirectory.resolve("lost-changes");
  }

  /// The peer address with which the node started last.
  Path lastAddress() {
    return dataDirectory.resolve("last-address");
  }

  /// The directories of [#group].
  Path groups() {
    return dataDirectory.resolve("groups");
  }

  /// How often the node has begun with an empty log.
  Path incarnation() {
    return dataDirectory.resolve("beginning");
  }

  /// The address at which other nodes reach this one, as [#saveAddress] was told.
  public Optional<String> detectedAddress() {
    try {
      return Optional.of(Files.readString(address()).strip());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// Notes the address that was found when the node became a member.
  public void saveAddress(String found) {
    try {
      Files.writeString(address(), found + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path address() {
    return dataDirectory.resolve("address");
  }

  /// The members that were last known.
  Path members() {
    return dataDirectory.resolve("members.txt");
  }

  /// When a leader was heard last.
  Path leaderContact() {
    return dataDirectory.resolve("contact");
  }

  /// Who the swarm's first administrator is, on the node that founded it.
  public Path firstAdmin() {
    return dataDirectory.resolve("identity").resolve("first-admin");
  }

  /// Written when the swarm removed this node: with this, it does not start.
  Path removedMarker() {
    return dataDirectory.resolve("identity").resolve("removed");
  }

  /// Where swarmctl on this machine connects unless it is told otherwise.
  public Path adminSocket() {
    return dataDirectory.resolve("admin.sock");
  }
}
