package io.swarmdns.peer.enrolment;

import io.swarmdns.proto.Role;
import io.swarmdns.system.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// The bootstrap configuration: the nodes that form a cluster automatically, and their shared
/// secret.
///
/// @param peers every node that is allowed to join
/// @param founders the peers that must all be reachable and without cluster data before a cluster
///   is founded; includes at least one primary node
/// @param mayFound whether founding a new cluster is allowed
/// @param sizeFile the file in which an orchestrator states how many of the peers it runs; empty if
///   the operator removes nodes manually
public record BootstrapPlan(
    List<BootstrapPeer> peers,
    List<BootstrapPeer> founders,
    Path secretFile,
    boolean mayFound,
    Optional<Path> sizeFile) {
  /// The numbers of voters that an operator can choose.
  public static final Set<Integer> VOTER_COUNTS = Set.of(3, 5);

  /// The number of voters in a new cluster.
  private static final int VOTERS = 3;

  private static final int SIZE_FILE_BYTES_MAX = 1024;

  public BootstrapPlan {
    peers = List.copyOf(peers);
    founders = founders.stream().sorted(Comparator.comparing(BootstrapPeer::id)).toList();
  }

  /// Returns a copy of this plan that allows founding.
  public BootstrapPlan withFounding() {
    return new BootstrapPlan(peers, founders, secretFile, true, sizeFile);
  }

  /// Returns whether an orchestrator may delete the named node at any time. Such a node must not
  /// vote, unless [#voters] includes it.
  public boolean isRemovable(String node) {
    return sizeFile.isPresent() && peer(node).filter(peer -> !founders.contains(peer)).isPresent();
  }

  /// Reads the size file, and returns the peers that the orchestrator does not run.
  ///
  /// @throws IOException if the file is unreadable, or its number would exclude a founder
  public List<BootstrapPeer> surplusPeers() throws IOException {
    if (sizeFile.isEmpty()) {
      return List.of();
    }
    int min = founders.stream().mapToInt(peers::indexOf).max().orElseThrow() + 1;
    int size = readNumber(sizeFile.get());
    if (size < min || size > peers.size()) {
      throw new IOException(
          "%s must contain only a number from %d to %d, in ASCII"
              .formatted(sizeFile.get(), min, peers.size()));
    }
    return peers.subList(size, peers.size());
  }

  /// Returns the file in which an orchestrator states the number of voters, if that file exists.
  public Optional<Path> votersFile() {
    return sizeFile.map(file -> Path.of(file + ".voters")).filter(Files::exists);
  }

  /// Reads the [#votersFile], and returns the peers that it makes voters. Returns no peers if there
  /// is no such file.
  ///
  /// @throws IOException if the file is unreadable, or the orchestrator runs too few peers
  public List<BootstrapPeer> voters() throws IOException {
    var file = votersFile();
    if (file.isEmpty()) {
      return List.of();
    }
    int count = readNumber(file.get());
    if (!VOTER_COUNTS.contains(count) || count > peers.size() - surplusPeers().size()) {
      throw new IOException(
          file.get() + " must contain only 3 or 5, in ASCII, and at most the number of nodes");
    }
    return peers.subList(0, count);
  }

  /// Returns 0 if the file contains anything but a number.
  private static int readNumber(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      var text = TextFiles.decode(in.readNBytes(SIZE_FILE_BYTES_MAX)).strip();
      return text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : 0;
    }
  }

  /// Returns the entry with the given [BootstrapPeer#id].
  public Optional<BootstrapPeer> peer(String id) {
    return peers.stream().filter(peer -> peer.id().equals(id)).findFirst();
  }

  /// Returns the bootstrap peer entry with the given ID, provided that a node named `node` is
  /// allowed to join through that entry. A named entry admits only that name. An unnamed entry
  /// admits any name that no other entry uses.
  Optional<BootstrapPeer> admitting(String id, String node) {
    return peer(id)
        .filter(peer -> id.equals(node) || (peer.name().isEmpty() && peer(node).isEmpty()));
  }

  /// Returns the only node that may found the cluster: the primary node with the lowest ID among
  /// the founders.
  BootstrapPeer firstFounder() {
    return founders.stream().filter(peer -> peer.role() == Role.PRIMARY).findFirst().orElseThrow();
  }

  /// Returns the founders as `ID/role` strings. Nodes with equal lists agree on the first founder.
  public List<String> founderList() {
    return founders.stream()
        .map(peer -> peer.id() + "/" + peer.role().name().toLowerCase(Locale.ROOT))
        .toList();
  }

  /// Returns the number of nodes that must replicate the log before a new cluster accepts changes.
  public int awaitedFounders() {
    return (int) founders.stream().filter(peer -> peer.role() != Role.BACKUP).limit(VOTERS).count();
  }
}
