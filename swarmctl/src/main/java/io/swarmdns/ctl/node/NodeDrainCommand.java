package io.swarmdns.ctl.node;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.Done;
import io.swarmdns.proto.NodeRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl node drain`.
@Command(
    name = "drain",
    description =
        "Moves a node's leadership and vote to others, and waits until it may be stopped.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl node drain ns3 && swarmctl watch"})
final class NodeDrainCommand extends SwarmCommand {
  private static final long POLL_MILLIS = 300;

  @Parameters(paramLabel = "NODE", description = "The node's name.")
  private String node = "";

  @Option(names = "--force", description = "Also when it is the last of its kind.")
  private boolean force;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    long deadlineNanos = System.nanoTime() + session.cluster().timeout().toNanos();
    var done = drain(session);
    while (!done.getNeeded().isEmpty() && System.nanoTime() - deadlineNanos < 0) {
      Thread.sleep(POLL_MILLIS);
      done = drain(session);
    }
    session.done(node + " is draining" + advice(done));
    return ExitCode.DONE;
  }

  private Done drain(CommandSession session) throws InterruptedException {
    var request = NodeRequest.newBuilder().setNode(node).setForce(force).build();
    return session.cluster().call(admin -> admin.drainNode(request));
  }

  private String advice(Done done) {
    if (!done.hasNeeded()) {
      return "; see swarmctl node show " + node;
    }
    return done.getNeeded().isEmpty()
        ? ", and may be stopped"
        : ". Do not stop it yet, " + done.getNeeded() + ". Ask again with the same command";
  }
}
