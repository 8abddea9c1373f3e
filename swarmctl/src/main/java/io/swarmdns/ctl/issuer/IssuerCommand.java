package io.swarmdns.ctl.issuer;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl issuer`: the certificate that issues those of nodes and administrators.
@Command(
    name = "issuer",
    description = "The swarm's issuing certificate, whose key all primaries have.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  swarmctl issuer show",
      "  swarmctl issuer replace --root-key /media/stick/swarm-root.key"
    })
public final class IssuerCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(IssuerShowCommand.class, IssuerReplaceCommand.class);
  }
}
