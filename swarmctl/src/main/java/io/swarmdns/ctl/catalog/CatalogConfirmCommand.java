package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl catalog confirm`.
@Command(
    name = "confirm",
    description = {
      "Lets a catalog delete the zones that it does not list any more.",
      "That is needed where they are more than ten, and more than a tenth of its zones."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "swarmctl zone undelete has the last 1,000 of them back. To keep all as they are, say",
      "swarmctl catalog release instead.",
      "",
      "Example:",
      "  swarmctl catalog confirm catalog.example"
    })
final class CatalogConfirmCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    session.cluster().callOnce(admin -> admin.allowCatalogRemovals(request));
    session.done("the zones are being deleted that " + zone.origin() + " does not list any more");
    return ExitCode.DONE;
  }
}
