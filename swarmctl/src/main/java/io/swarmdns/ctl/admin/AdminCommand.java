package io.swarmdns.ctl.admin;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl admin`: who may ask the swarm, and for what.
@Command(
    name = "admin",
    description = "People and programs that may ask the swarm.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  swarmctl admin create alice --level owner",
      "  swarmctl admin revoke alice"
    })
public final class AdminCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        AdminCreateCommand.class,
        AdminListCommand.class,
        AdminRevokeCommand.class,
        AdminSocketsCommand.class);
  }
}
