package io.swarmdns.ctl.secondary;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl secondary show`.
@Command(
    name = "show",
    description = "Asks the secondaries of a zone which serial they have.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl secondary show example.org"})
final class SecondaryShowCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    var reply = session.cluster().call(admin -> admin.getZoneAtSecondaries(request));
    session.print("the swarm has serial " + SerialConverter.unsigned(reply.getSerial()));
    SecondarySerialTable.show(session, reply, each -> state(each.getSerial() - reply.getSerial()));
    return ExitCode.DONE;
  }

  private static String state(int lead) {
    return lead < 0 ? "behind" : lead > 0 ? "ahead" : "current";
  }
}
