package io.swarmdns.cluster.node;

import io.swarmdns.gossip.identity.Admission;
import io.swarmdns.proto.GroupLog;
import io.swarmdns.proto.PlacedGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.UUID;
import java.util.stream.Stream;

/// Where a node has its part in the log of a placement group, and how that begins. Each group has a
/// log of its own, with its own port, files and peer ids: what befalls one of them leaves the
/// others alone.
///
/// @param group its number
/// @param founding how often the group was begun
/// @param directory of the log; nobody else writes there
/// @param incarnationFile the file that tells how often the node has begun there
/// @param contactFile the file that tells when its leader was heard last
/// @param id the same at all nodes
/// @param port where it listens
/// @param startMode who makes the log
/// @param peers whether other nodes are known that may have the log
record LogLocation(
    int group,
    int founding,
    Path directory,
    Path incarnationFile,
    Path contactFile,
    UUID id,
    int port,
    StartMode startMode,
    KnownPeers peers) {
  /// What a node does that has no log yet.
  enum StartMode {
    /// It waits to be added by those that have one.
    JOIN,
    /// It makes the log; not again when that is lost.
    CREATE_ONCE,
    /// It makes the log, be it again: nobody has put anything into it yet.
    CREATE_IF_MISSING
  }

  /// Asked when this node's own part is lost.
  @FunctionalInterface
  interface KnownPeers {
    boolean exist() throws IOException;
  }

  /// Of group 0, which every node has.
  ///
  /// @param cluster its identity, in hexadecimal
  static LogLocation ofRootGroup(
      ClusterFiles files, ClusterOptions options, Admission admission, String cluster) {
    return new LogLocation(
        0,
        0,
        files.log(),
        files.incarnation(),
        files.leaderContact(),
        id(cluster, 0, 0),
        options.logPort(0),
        admission.peers().isEmpty() ? StartMode.CREATE_ONCE : StartMode.JOIN,
        () ->
            !admission.peers().isEmpty()
                || !options.seeds().isEmpty()
                || hasMembers(files.members()));
  }

  private static boolean hasMembers(Path file) throws IOException {
    if (!Files.exists(file)) {
      return false;
    }
    try (var lines = Files.lines(file)) {
      return lines.anyMatch(line -> line.contains("@"));
    }
  }

  /// Of another group.
  ///
  /// @param placed who holds it
  /// @param self this node's name
  static LogLocation ofGroup(
      ClusterFiles files,
      ClusterOptions options,
      String cluster,
      int group,
      PlacedGroup placed,
      String self) {
    var directory = files.group(group, placed.getFounding());
    return new LogLocation(
        group,
        placed.getFounding(),
        directory.resolve("log"),
        directory.resolve("beginning"),
        directory.resolve("contact"),
        id(cluster, group, placed.getFounding()),
        options.logPort(group),
        !placed.getFounded() && placed.getNodes(0).equals(self)
            ? StartMode.CREATE_IF_MISSING
            : StartMode.JOIN,
        () ->
            Stream.concat(placed.getNodesList().stream(), placed.getLeavingList().stream())
                .anyMatch(node -> !node.equals(self)));
  }

  /// Identifies the log in calls to other nodes.
  GroupLog groupLog() {
    return GroupLog.newBuilder().setGroup(group).setFounding(founding).build();
  }

  /// How often the node has begun there.
  IncarnationFile incarnation() {
    return new IncarnationFile(incarnationFile, directory, id);
  }

  /// The log of group 0 has the swarm's identity, those of others differ from it by their number.
  static UUID id(String cluster, int group, int founding) {
    var bytes = ByteBuffer.wrap(HexFormat.of().parseHex(cluster));
    return new UUID(bytes.getLong(), bytes.getLong() ^ ((long) founding << 32 | group));
  }
}
