package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.OfferCatalogRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl catalog create`.
@Command(
    name = "create",
    description = {
      "Makes a catalog of this swarm's zones, for secondaries.",
      "The swarm keeps it up to date as zones come and go."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "The same name once more replaces what it lists.",
      "",
      "Examples:",
      "  swarmctl catalog create catalog.example.net",
      "  swarmctl catalog create catalog.example.net --zone example.org --zone example.com"
    })
final class CatalogCreateCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Only this zone and those below; may be repeated. Default: every zone.")
  private List<String> zones = List.of();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request =
        OfferCatalogRequest.newBuilder()
            .setOrigin(zone.origin())
            .addAllZones(zones.stream().map(ZoneOrigins::absolute).toList())
            .build();
    session.cluster().call(admin -> admin.offerCatalog(request));
    session.done(
        zone.origin()
            + " lists "
            + (zones.isEmpty() ? "every zone" : "the zones that you name")
            + " in a moment");
    session.print("who may transfer it, may ask for it: swarmctl grant transfer ZONE --key KEY");
    return ExitCode.DONE;
  }
}
