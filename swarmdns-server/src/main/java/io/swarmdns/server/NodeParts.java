package io.swarmdns.server;

import io.swarmdns.server.admin.NodeFacts;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.observe.NodeState;
import io.swarmdns.server.swarm.SwarmFiles;
import io.swarmdns.server.swarm.SwarmNode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// What a node has in either mode.
///
/// @param configuration that it was started with
/// @param file that the configuration was read from, to be saved with backups
/// @param files of its identity and its log
/// @param loaded what came of reading zone files
/// @param phases is told of each
record NodeParts(
    Configuration configuration,
    Optional<Path> file,
    SwarmFiles files,
    SwarmNode.Zones zones,
    QueryServer queries,
    LoadOutcome loaded,
    Consumer<NodeState> phases) {
  Options options() {
    return new Options(configuration);
  }

  /// @param member open
  SwarmTasks tasks(SwarmNode member) {
    return new SwarmTasks(
        member,
        files.dataDirectory(),
        configuration,
        file,
        loaded::loaded,
        new OtherServers(
            member, zones.served(), queries, configuration.transfers().sourceAddresses()),
        new NodeFacts(options().page(), queries::count));
  }
}
