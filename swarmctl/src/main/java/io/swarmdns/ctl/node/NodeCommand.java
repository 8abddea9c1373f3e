package io.swarmdns.ctl.node;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl node`: the machines of the swarm.
@Command(
    name = "node",
    description = "Lists and shows nodes, drains and removes them.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Examples:", "  swarmctl node list", "  swarmctl node drain ns3"})
public final class NodeCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        NodeListCommand.class,
        NodeShowCommand.class,
        NodeDrainCommand.class,
        NodeUndrainCommand.class,
        NodeRemoveCommand.class);
  }
}
