package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl zone transfer`.
@Command(
    name = "transfer",
    description = {
      "Fetches all of a zone from its primary anew, whatever the serials say.",
      "Whether there is something newer, and only that: zone refresh."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl zone transfer example.org"})
final class ZoneTransferCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).setWhole(true).build();
    return new ZoneRefreshWaiter(session)
        .awaitAnySerial(session.cluster().call(admin -> admin.refreshZone(request)));
  }
}
