package io.swarmdns.ctl.node;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.NodeRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl node remove`.
@Command(
    name = "remove",
    description =
        "Removes a node from the swarm for good: its certificates are refused; asks before.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "To come back, the machine must join anew with a token.",
      "",
      "Example:",
      "  swarmctl node remove ns3"
    })
final class NodeRemoveCommand extends SwarmCommand {
  @Parameters(paramLabel = "NODE", description = "The node's name.")
  private String node = "";

  @Option(
      names = "--force",
      description =
          "Even if it is running, is the last primary node, or a placement group needs its vote.")
  private boolean force;

  @Mixin private YesOption yes = new YesOption();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    if (!session.confirmed("Remove " + node + " for good?", yes)) {
      return ExitCode.FAILED;
    }
    var request = NodeRequest.newBuilder().setNode(node).setForce(force).build();
    var done = session.cluster().call(admin -> admin.removeNode(request));
    session.done(node + " is removed");
    session.warn(done.getAdvice());
    return ExitCode.DONE;
  }
}
