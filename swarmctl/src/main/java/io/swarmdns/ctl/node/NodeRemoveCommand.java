package io.swarmdns.ctl.node;

import io.swarmdns.ctl.command.Confirmation;
import io.swarmdns.ctl.command.Session;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.Version;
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
    versionProvider = Version.class,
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

  @Mixin private Confirmation yes = new Confirmation();

  @Override
  protected ExitCode run(Session session) throws InterruptedException {
    if (!session.confirmed("Remove " + node + " for good?", yes)) {
      return ExitCode.FAILED;
    }
    var request = NodeRequest.newBuilder().setNode(node).setForce(force).build();
    var done = session.swarm().ask(admin -> admin.removeNode(request));
    session.done(node + " is removed");
    session.warn(done.getAdvice());
    return ExitCode.DONE;
  }
}
