package io.swarmdns.ctl.key;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.KeyRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl key delete`.
@Command(
    name = "delete",
    aliases = "rm",
    description = "Deletes a key: what is signed with it is refused from then on.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl key delete transfer.example.org"})
final class TsigKeyDeleteCommand extends SwarmCommand {
  @Parameters(paramLabel = "NAME", description = "Of key list.")
  private String name = "";

  @Option(names = "--force", description = "Although something uses it.")
  private boolean force;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var key = ZoneOrigins.absolute(name);
    var request = KeyRequest.newBuilder().setName(key).setForce(force).build();
    session.cluster().call(admin -> admin.deleteKey(request));
    session.done(key + " is deleted");
    return ExitCode.DONE;
  }
}
