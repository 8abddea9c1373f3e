package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ListCatalogsRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl catalog show`.
@Command(
    name = "show",
    description = "Shows how a catalog stands, and which zones it lists that it does not get.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl catalog show catalog.example"})
final class CatalogShowCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ListCatalogsRequest.getDefaultInstance();
    var catalog =
        session.cluster().call(admin -> admin.listCatalogs(request)).getCatalogsList().stream()
            .filter(info -> info.getOrigin().equalsIgnoreCase(zone.origin()))
            .findFirst()
            .orElseThrow(() ->
                new CommandFailure(
                    ExitCode.FAILED,
                    List.of("no catalog " + zone.origin() + " here; see swarmctl catalog list")));
    session.show(CatalogColumns.COLUMNS, catalog);
    return ExitCode.DONE;
  }
}
