package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.zone.PrimaryOptions;
import io.swarmdns.ctl.zone.ZoneRefreshWaiter;
import io.swarmdns.proto.FollowCatalogRequest;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl catalog follow`.
@Command(
    name = "follow",
    description = {
      "Has all zones here that a catalog lists.",
      "They come from the catalog's primaries with its key, and are deleted once it lists them no"
          + " more."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Without --from the catalog comes from primaries already.",
      "",
      "Examples:",
      "  swarmctl catalog follow catalog.example --from 192.0.2.1 --key transfer.example.org",
      "  swarmctl catalog follow catalog.example"
    })
final class CatalogFollowCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private PrimaryOptions primaries = new PrimaryOptions();

  @Override
  protected void checkArguments() {
    primaries.check();
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var source = primaries.request(zone.origin());
    var request = FollowCatalogRequest.newBuilder().setSource(source).build();
    session.cluster().call(admin -> admin.followCatalog(request));
    var catalog = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    var code =
        new ZoneRefreshWaiter(session)
            .await(session.cluster().call(admin -> admin.getPrimaries(catalog)));
    session.print("the zones that it lists come now: swarmctl catalog show " + zone.origin());
    return code;
  }
}
