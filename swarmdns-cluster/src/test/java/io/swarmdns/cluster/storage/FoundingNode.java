package io.swarmdns.cluster.storage;

import io.swarmdns.cluster.node.ClusterFounder;
import io.swarmdns.peer.channel.PortBinder;
import io.swarmdns.peer.identity.Admission;
import io.swarmdns.peer.identity.ClusterTrust;
import io.swarmdns.peer.identity.HostPort;
import io.swarmdns.raft.log.LogStateMachine;
import io.swarmdns.testkit.peer.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// The first node of a new cluster, before it has created its log.
final class FoundingNode {
  final ClusterFiles files;
  private final ClusterOptions options;

  FoundingNode(Path directory, List<HostPort> seeds) throws Exception {
    files = new ClusterFiles(directory.resolve("data"));
    Files.createDirectories(files.dataDirectory());
    ClusterFounder.found(
        files, "n1", directory.resolve("root.key"), directory.resolve("admin.pem"));
    options =
        new ClusterOptions(
            "127.0.0.1",
            new PortBinder("127.0.0.1"),
            FreePort.choose() - 2,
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
  }

  /// Returns the opener that one start of the node would use.
  LogOpener opener(LogStateMachine machine) throws Exception {
    var identity = files.identity().load();
    var admission = Admission.read(files.identity().path());
    return new LogOpener(
        LogLocation.ofRootGroup(files, options, admission, identity.subject().cluster()),
        options,
        new ClusterTrust(identity, _ -> false, InstantSource.system()),
        admission,
        "n1",
        machine);
  }
}
