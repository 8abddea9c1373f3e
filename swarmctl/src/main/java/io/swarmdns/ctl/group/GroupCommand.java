package io.swarmdns.ctl.group;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl group`: which nodes hold which zones.
@Command(
    name = "group",
    description = "Spreads zones over groups of nodes, and shows who holds what.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Every node holds the zones of group 0. A swarm with many zones or nodes can have more"
          + " groups,",
      "each on a few nodes; the others ask those. Any node answers for any zone.",
      "",
      "Examples:",
      "  swarmctl group spread 8 --copies 3",
      "  swarmctl group list"
    })
public final class GroupCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(GroupListCommand.class, GroupSpreadCommand.class, GroupRecoverCommand.class);
  }
}
