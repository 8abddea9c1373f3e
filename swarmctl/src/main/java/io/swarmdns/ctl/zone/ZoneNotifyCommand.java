package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.secondary.SecondarySerialTable;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl zone notify`.
@Command(
    name = "notify",
    description = "Tells the secondaries of a zone once more that it has changed.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "They are told by themselves when it changes. This shows what each answers, and ends with 1",
      "if one does not, or refuses.",
      "",
      "Example:",
      "  swarmctl zone notify example.org"
    })
final class ZoneNotifyCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    var reply = session.cluster().call(admin -> admin.notifyZone(request));
    SecondarySerialTable.show(session, reply, _ -> "told");
    boolean isDone =
        reply.getSecondariesList().stream().allMatch(each -> each.getProblem().isEmpty());
    return isDone ? ExitCode.DONE : ExitCode.FAILED;
  }
}
