package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.FollowRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl zone follow`.
@Command(
    name = "follow",
    description = {
      "Lets a zone come from a primary, or follow its file at a node that has swarm.follow.",
      "What is there replaces the zone, at once or at the node's next reload, and other edits are"
          + " refused."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl zone follow example.org --from 192.0.2.1",
      "  swarmctl zone follow example.org --node n1"
    })
final class ZoneFollowCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Option(
      names = "--node",
      paramLabel = "NODE",
      defaultValue = "",
      description = "The node that has the file. Without it: the node that is asked.")
  private String node = "";

  @Mixin private PrimaryOptions primaries = new PrimaryOptions();

  @Override
  protected void checkArguments() {
    primaries.check();
    if (primaries.areGiven() && !node.isEmpty()) {
      throw CommandFailure.usage("a zone comes from primaries (--from) or follows a file (--node)");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    if (primaries.areGiven()) {
      var given = primaries.request(zone.origin()).build();
      return new ZoneRefreshWaiter(session)
          .awaitAnySerial(session.cluster().call(admin -> admin.followPrimaries(given)));
    }
    var request = FollowRequest.newBuilder().setOrigin(zone.origin()).setNode(node).build();
    session.cluster().call(admin -> admin.followZone(request));
    session.done(
        zone.origin()
            + " follows its file"
            + (node.isEmpty() ? "" : " at " + node)
            + " from now on");
    return ExitCode.DONE;
  }
}
