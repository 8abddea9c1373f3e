package io.swarmdns.ctl.web;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.KeyRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `swarmctl api-key revoke`.
@Command(
    name = "revoke",
    aliases = "delete",
    description = "Makes a key useless, or ends a session of the page.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl api-key revoke octodns"})
final class ApiKeyRevokeCommand extends SwarmCommand {

  @Parameters(paramLabel = "NAME", description = "Of api-key list.")
  private String name = "";

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    session
        .cluster()
        .call(admin -> admin.revokeApiKey(KeyRequest.newBuilder().setName(name).build()));
    session.done("key " + name + " is revoked");
    return ExitCode.DONE;
  }
}
