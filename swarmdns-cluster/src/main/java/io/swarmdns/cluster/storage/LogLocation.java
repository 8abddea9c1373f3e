package io.swarmdns.cluster.storage;

import io.swarmdns.peer.identity.Admission;
import io.swarmdns.proto.GroupLog;
import io.swarmdns.proto.PlacedGroup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.UUID;
import java.util.stream.Stream;

/// Describes where a node stores its copy of a placement group's log, and how that log is created.
/// Each group has its own log, port, files and peer IDs, so a failure of one log does not affect
/// the others.
///
/// @param group the group's number
/// @param founding the generation of the group, which increases whenever the group gets a new log
/// @param assignment the number under which the group was assigned to this node, or 0
/// @param directory the log's directory, to which only the log writes
/// @param incarnationFile the file that counts how often the node has started this log empty
/// @param contactFile the file that records the last contact with the group's leader
/// @param id the log's ID, which is the same on all nodes
/// @param port the port on which the log listens
/// @param startMode whether this node creates the log or waits to be added
/// @param peers tests whether other nodes are known that may have the log
public record LogLocation(
    int group,
    int founding,
    int assignment,
    Path directory,
    Path incarnationFile,
    Path contactFile,
    UUID id,
    int port,
    StartMode startMode,
    KnownPeers peers) {
  static final String INCARNATION_FILE = "beginning";

  /// The action of a node that does not have the log yet.
  enum StartMode {
    /// The node waits to be added by the nodes that have the log.
    JOIN,
    /// The node creates the log once, but does not create it again if the log is lost.
    CREATE_ONCE,
    /// The node creates the log whenever it is missing. Used only for a new group, so no entries
    /// can have been lost.
    CREATE_IF_MISSING
  }

  /// Tests whether other nodes may have the log. Called when this node's copy is lost.
  @FunctionalInterface
  interface KnownPeers {
    boolean exist() throws IOException;
  }

  /// Returns the log location of group 0, which every node holds.
  ///
  /// @param cluster the cluster's ID, in hexadecimal
  public static LogLocation ofRootGroup(
      ClusterFiles files, ClusterOptions options, Admission admission, String cluster) {
    return new LogLocation(
        0,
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

  /// Returns the log location of a group other than group 0.
  ///
  /// @param placed the group's placement, which lists its holders
  /// @param self this node's name
  public static LogLocation ofGroup(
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
        placed.getAssignmentsOrDefault(self, 0),
        directory.resolve("log"),
        directory.resolve(INCARNATION_FILE),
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
  public GroupLog groupLog() {
    return GroupLog.newBuilder().setGroup(group).setFounding(founding).build();
  }

  /// Returns the file that stores the node's incarnation for this log.
  public IncarnationFile incarnation() {
    return new IncarnationFile(incarnationFile, directory, id);
  }

  /// Returns the ID of a group's log. The log of group 0 uses the cluster's ID; the other IDs are
  /// derived from it with the group's number and generation.
  public static UUID id(String cluster, int group, int founding) {
    var bytes = ByteBuffer.wrap(HexFormat.of().parseHex(cluster));
    return new UUID(bytes.getLong(), bytes.getLong() ^ ((long) founding << 32 | group));
  }
}
