package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ListCatalogsRequest;
import picocli.CommandLine.Command;

/// `swarmctl catalog list`.
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists the catalogs that the swarm follows, and those that it makes.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "WAITING are zones that a catalog does not list any more. They stay until you confirm that:",
      "swarmctl catalog confirm.",
      "",
      "Example:",
      "  swarmctl catalog list"
    })
final class CatalogListCommand extends SwarmCommand {
  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ListCatalogsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listCatalogs(request));
    var listing = session.listing(CatalogColumns.COLUMNS, "catalogs", "no catalogs");
    reply.getCatalogsList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
