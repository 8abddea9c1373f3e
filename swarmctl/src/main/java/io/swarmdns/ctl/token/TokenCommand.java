package io.swarmdns.ctl.token;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl token`: what machines join the swarm with.
@Command(
    name = "token",
    description = "Tokens, with which machines join the swarm.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  swarmctl token create --role backup --valid 2h",
      "  swarmctl token list"
    })
public final class TokenCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(TokenCreateCommand.class, TokenListCommand.class, TokenRevokeCommand.class);
  }
}
