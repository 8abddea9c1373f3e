package io.swarmdns.cluster.storage;

import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.proto.PlacedGroup;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.testkit.peer.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// The first node of a new cluster, before it has created its log.
final class FoundingNode {
  /// The log that the node creates.
  enum LogKind {
    CLUSTER,
    STANDALONE,
    PLACEMENT_GROUP
  }

  final ClusterFiles files;
  final LogLocation location;
  private final ClusterOptions options;

  FoundingNode(Path directory, List<HostPort> seeds) throws Exception {
    this(directory, seeds, LogKind.CLUSTER);
  }

  FoundingNode(Path directory, List<HostPort> seeds, LogKind kind) throws Exception {
    int group = kind == LogKind.PLACEMENT_GROUP ? 1 : 0;
    files = new ClusterFiles(directory.resolve("data"));
    Files.createDirectories(files.dataDirectory());
    ClusterFounder.found(
        files, "n1", directory.resolve("root.key"), directory.resolve("admin.pem"));
    var member =
        new ClusterOptions(
            "127.0.0.1",
            new PortBinder("127.0.0.1"),
            FreePort.choose() - 2 - group, // only the log's port is used
            "eu",
            "",
            false,
            seeds,
            files.adminSocket(),
            List.of(),
            false,
            1 << 20,
            Optional.empty(),
            Optional.empty(),
            "test");
    options = kind == LogKind.STANDALONE ? member.standalone(files.adminSocket()) : member;
    var cluster = files.identity().load().subject().cluster();
    var admission = Admission.read(files.identity().path());
    var newGroup = PlacedGroup.newBuilder().addNodes("n1").build();
    location =
        group == 0
            ? LogLocation.ofRootGroup(files, options, admission, cluster)
            : LogLocation.ofGroup(files, options, cluster, group, newGroup, "n1");
    Files.createDirectories(location.incarnationFile().getParent()); // as LocalGroup does
  }

  /// Returns the opener that one start of the node would use.
  LogOpener opener(LogStateMachine machine) throws Exception {
    var identity = files.identity().load();
    var admission = Admission.read(files.identity().path());
    return new LogOpener(
        location,
        options,
        new ClusterTrust(identity, _ -> false, InstantSource.system()),
        admission,
        "n1",
        machine);
  }
}
