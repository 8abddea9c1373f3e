package io.swarmdns.ctl.key;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl key`: secrets that sign what other servers ask, and are asked.
@Command(
    name = "key",
    description = "Keys that this swarm shares with other servers and programs (TSIG).",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "A key lets nobody do anything: see swarmctl grant.",
      "",
      "Examples:",
      "  swarmctl key create transfer.example.org",
      "  swarmctl key import /etc/bind/named.conf.keys"
    })
public final class TsigKeyCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        TsigKeyCreateCommand.class,
        TsigKeyImportCommand.class,
        TsigKeyListCommand.class,
        TsigKeyShowCommand.class,
        TsigKeyDeleteCommand.class);
  }
}
