package io.swarmdns.ctl.node;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.StatusRequest;
import picocli.CommandLine.Command;

/// `swarmctl node list`.
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists the nodes of the swarm, silent ones too.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl node list"})
final class NodeListCommand extends SwarmCommand {
  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = StatusRequest.getDefaultInstance();
    var status = session.cluster().call(admin -> admin.getStatus(request));
    var listing = session.listing(NodeColumns.COLUMNS, "nodes", "no nodes");
    NodeColumns.rows(status).forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
