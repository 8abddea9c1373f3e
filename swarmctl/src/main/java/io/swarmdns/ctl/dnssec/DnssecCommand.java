package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl dnssec`.
@Command(
    name = "dnssec",
    description = "Zones that the swarm signs, and their keys.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "To begin: swarmctl zone sign example.org",
      "",
      "Examples:",
      "  swarmctl dnssec status example.org",
      "  swarmctl dnssec ds example.org --published"
    })
public final class DnssecCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        DnssecStatusCommand.class,
        DnssecDsCommand.class,
        DnssecKeysCommand.class,
        DnssecRollCommand.class,
        DnssecImportCommand.class,
        DnssecExportCommand.class,
        DnssecPolicyCommand.class,
        DnssecRequestCommand.class,
        DnssecSignRequestCommand.class,
        DnssecImportResponseCommand.class,
        DnssecForeignCommand.class);
  }
}
