package io.swarmdns.ctl.node;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.StatusRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `swarmctl node show`.
@Command(
    name = "show",
    description = "Shows all that is known of a node.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl node show ns1"})
final class NodeShowCommand extends SwarmCommand {
  @Parameters(paramLabel = "NODE", description = "The node's name.")
  private String node = "";

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = StatusRequest.getDefaultInstance();
    var status = session.cluster().call(admin -> admin.getStatus(request));
    session.show(
        NodeColumns.COLUMNS,
        NodeColumns.row(status, node)
            .orElseThrow(
                () -> CommandFailure.refused(node + ": no such node; see swarmctl node list")));
    return ExitCode.DONE;
  }
}
