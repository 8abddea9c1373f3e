package io.swarmdns.ctl.secondary;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.RemoveSecondaryRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl secondary remove`.
@Command(
    name = "remove",
    aliases = "rm",
    description = "Tells a server nothing any more. What it may transfer stays as it is.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl secondary remove 192.0.2.53"})
final class SecondaryRemoveCommand extends SwarmCommand {
  @Mixin private SecondaryArgument server = new SecondaryArgument();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = RemoveSecondaryRequest.newBuilder().setAddress(server.name()).build();
    session.cluster().callOnce(admin -> admin.removeSecondary(request));
    session.done(server.text() + " will not be told any more");
    return ExitCode.DONE;
  }
}
