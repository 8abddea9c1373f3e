package io.swarmdns.server.cli;

import io.swarmdns.peer.identity.NodeName;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.NodeOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The `--name` option, shared by the commands that make this machine a cluster node.
final class NodeNameOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description =
          "The name of this node in the cluster. Default: node.name from the"
              + " configuration, or else the host name, in lower case and up to the first dot.")
  private @Nullable String name;

  /// Returns the value of `--name`, or the default node name if the option is absent.
  ///
  /// @throws ParameterException if the name is not a valid node name
  String orDefault(Configuration configuration) {
    try {
      return NodeName.check(name == null ? new NodeOptions(configuration).memberName() : name);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          command.commandLine(),
          e.getMessage() + (name == null ? ". Choose a valid node name with --name" : ""),
          e);
    }
  }
}
