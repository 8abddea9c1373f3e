package io.swarmdns.server.cli;

import io.swarmdns.gossip.identity.NodeName;
import io.swarmdns.server.config.Configuration;
import io.swarmdns.server.daemon.NodeOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// What the node is called, for commands that make this machine one.
final class NodeNameOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The node's name; default: node.name of the configuration, else the host's.")
  private @Nullable String name;

  /// @throws ParameterException when it cannot be one
  String orDefault(Configuration configuration) {
    try {
      return NodeName.check(name == null ? new NodeOptions(configuration).memberName() : name);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          command.commandLine(),
          e.getMessage() + (name == null ? ". Choose one with --name" : ""),
          e);
    }
  }
}
