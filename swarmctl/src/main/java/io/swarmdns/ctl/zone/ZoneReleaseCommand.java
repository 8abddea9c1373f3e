package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ZoneRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `swarmctl zone release`.
@Command(
    name = "release",
    description =
        "Makes zones the swarm's own that came from a primary or followed a file, which count no more.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl zone release example.org"})
final class ZoneReleaseCommand extends SwarmCommand {
  @Parameters(arity = "1..*", paramLabel = "ZONE", description = "The zones' names.")
  private List<String> zones = new ArrayList<>();

  /// What cannot be released holds up no other.
  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var failures = new ArrayList<CommandFailure>();
    for (var origin : zones.stream().map(ZoneOrigins::absolute).toList()) {
      var request = ZoneRequest.newBuilder().setOrigin(origin).build();
      try {
        session.cluster().call(admin -> admin.releaseZone(request));
        session.print(origin + " is the swarm's own");
      } catch (CommandFailure e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw new CommandFailure(
          failures.getFirst().exitCode(),
          failures.stream().flatMap(failure -> failure.lines().stream()).toList());
    }
    if (session.isJson()) {
      session.done("");
    }
    return ExitCode.DONE;
  }
}
