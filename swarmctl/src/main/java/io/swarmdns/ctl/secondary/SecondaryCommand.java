package io.swarmdns.ctl.secondary;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl secondary`: other servers that have copies of the zones.
@Command(
    name = "secondary",
    description = "Other servers that are told when zones change.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  swarmctl secondary add 192.0.2.53 --key transfer.example.org",
      "  swarmctl secondary list",
      "  swarmctl secondary show example.org"
    })
public final class SecondaryCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        SecondaryAddCommand.class,
        SecondaryListCommand.class,
        SecondaryShowCommand.class,
        SecondaryRemoveCommand.class);
  }
}
