package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl dnssec foreign`.
@Command(
    name = "foreign",
    description = "Keys of others who sign the same zone, such as a second DNS operator.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Each signs with keys of its own, and shows the keys of all (RFC 8901, model 2): so resolvers",
      "can ask any of them. The parent has a DS record for each.",
      "",
      "Examples:",
      "  dig @ns.other.example example.org DNSKEY > keys",
      "  swarmctl dnssec foreign add example.org keys",
      "  swarmctl dnssec foreign list example.org"
    })
public final class DnssecForeignCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(ForeignAddCommand.class, ForeignListCommand.class, ForeignRemoveCommand.class);
  }
}
