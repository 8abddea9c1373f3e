package io.swarmdns.ctl.key;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.KeyRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `swarmctl key show`.
@Command(
    name = "show",
    description = "Prints a key with its secret. swarmctl audit tells who has done that.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl key show transfer.example.org --format nsd"})
final class TsigKeyShowCommand extends SwarmCommand {
  @Parameters(paramLabel = "NAME", description = "Of key list.")
  private String name = "";

  @Mixin private TsigKeyFormat.FormatOption format = new TsigKeyFormat.FormatOption();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = KeyRequest.newBuilder().setName(ZoneOrigins.absolute(name)).build();
    format.show(session, session.cluster().call(admin -> admin.showKey(request)));
    return ExitCode.DONE;
  }
}
