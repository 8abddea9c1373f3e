package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.proto.DoctorCheck;
import io.swarmdns.proto.DoctorRequest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `swarmctl doctor`: prints the checklist for production use.
@Command(
    name = "doctor",
    description =
        "Checks whether the cluster is ready for production, and shows how to correct each finding.",
    footer = {
      "",
      "The exit code is 1 if a check fails. Each primary node sends a NOTIFY to the secondary servers, to learn whether they know that node. To list the problems of one zone, use swarmctl zone check.",
      "",
      "Example:",
      "  swarmctl doctor --external"
    })
public final class DoctorCommand extends SwarmCommand {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @Option(
      names = "--external",
      description = "Also check the delegations and outside targets, like zone check --external.")
  private boolean external;

  @Option(names = "--strict", description = "Also fail if there are warnings or unknown results.")
  private boolean strict;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = DoctorRequest.newBuilder().setExternal(external).build();
    var checks =
        session
            .cluster()
            .call(admin -> admin.withDeadlineAfter(TIMEOUT).doctor(request))
            .getChecksList();
    if (!session.isJson()) {
      new DoctorText(session.terminal(), checks).print();
    }
    session.printJson(json -> fields(json, checks));
    return checks.stream()
            .map(DoctorCheck::getState)
            .anyMatch(state ->
                strict ? state != DoctorCheck.State.PASSED : state == DoctorCheck.State.FAILED)
        ? ExitCode.FAILED
        : ExitCode.DONE;
  }

  private static String state(DoctorCheck check) {
    return check.getState().name().toLowerCase(Locale.ROOT);
  }

  private static void fields(JsonOutput json, List<DoctorCheck> checks) {
    json.array("checks");
    for (var check : checks) {
      json.object()
          .field("code", check.getCode())
          .field("title", check.getTitle())
          .field("state", state(check))
          .field("unchecked", Cells.orNull(check.getUnchecked()))
          .array("findings");
      check
          .getFindingsList()
          .forEach(each ->
              json.object()
                  .field("text", each.getText())
                  .field("command", Cells.orNull(each.getCommand()))
                  .endObject());
      json.endArray().endObject();
    }
    json.endArray();
  }
}
