package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl catalog release`.
@Command(
    name = "release",
    description = {
      "Neither follows a catalog any more, nor keeps it up to date.",
      "Its zone stays, as an ordinary one, and so do the zones that it has brought."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl catalog release catalog.example"})
final class CatalogReleaseCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    session.cluster().callOnce(admin -> admin.forgetCatalog(request));
    session.done(zone.origin() + " is an ordinary zone from now on");
    return ExitCode.DONE;
  }
}
