package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.SwarmStatus;
import picocli.CommandLine.Command;

/// `swarmctl status`.
@Command(
    name = "status",
    description = "Shows the swarm, its nodes, and what needs attention.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Examples:", "  swarmctl status", "  swarmctl status -o json | jq .leader"})
public final class StatusCommand extends SwarmCommand {
  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = StatusRequest.getDefaultInstance();
    SwarmStatus status = session.cluster().call(admin -> admin.getStatus(request));
    if (session.isJson()) {
      ClusterStatusView.write(session.json(), status);
    } else {
      ClusterStatusView.write(session.terminal(), status);
    }
    return ExitCode.DONE;
  }
}
