package io.swarmdns.ctl.web;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl api-key`: what programs use the HTTP API with.
@Command(
    name = "api-key",
    aliases = "apikey",
    synopsisSubcommandLabel = "COMMAND",
    description = "Keys for the HTTP API and for /nic/update.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl api-key create lego --acme www.example.org",
      "  swarmctl api-key list"
    })
public final class ApiKeyCommand extends CommandGroup {

  @Override
  public List<Class<?>> commands() {
    return List.of(ApiKeyCreateCommand.class, ApiKeyListCommand.class, ApiKeyRevokeCommand.class);
  }
}
