package io.swarmdns.ctl.grant;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.RemoveGrantsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `swarmctl revoke`.
@Command(
    name = "revoke",
    description = "Takes grants and exceptions back: all that are named, or none.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl revoke 3 4"})
public final class RevokeCommand extends SwarmCommand {
  @Parameters(arity = "1..*", paramLabel = "NUMBER", description = "Of swarmctl grants.")
  private List<Integer> numbers = new ArrayList<>();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = RemoveGrantsRequest.newBuilder().addAllNumbers(numbers).build();
    session.cluster().callOnce(admin -> admin.removeGrants(request));
    session.done(
        "revoked: " + numbers.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    return ExitCode.DONE;
  }
}
