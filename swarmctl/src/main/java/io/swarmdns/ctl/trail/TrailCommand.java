package io.swarmdns.ctl.trail;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl trail`: where queries go that a node cannot answer itself.
@Command(
    name = "trail",
    description = "Shows where a node sends the queries that it cannot answer itself.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  swarmctl -s ns1.example.org:7530 trail show"})
public final class TrailCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(TrailShowCommand.class);
  }
}
