package io.swarmdns.ctl.trail;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.StatusRequest;
import picocli.CommandLine.Command;

/// `swarmctl trail show`.
@Command(
    name = "show",
    description = {
      "Shows the trails from the asked node to its peers: how soon each would answer a query.",
      "Each answer renews one. A query that the node cannot answer itself follows the strongest to a",
      "node that holds its zone. swarmctl watch shows them change."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl -s ns1.example.org:7530 trail show"})
final class TrailShowCommand extends SwarmCommand {
  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = StatusRequest.getDefaultInstance();
    var status = session.cluster().call(admin -> admin.getStatus(request));
    session.print("from " + status.getAskedNode());
    var listing = session.listing(PheromoneTable.COLUMNS, "trails", "there is no other node");
    PheromoneTable.rows(status).forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
