package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.zone.ZoneComparison;
import io.swarmdns.proto.CompareZoneRequest;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.StatusRequest;
import io.swarmdns.proto.ZoneRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Executes a [MigrationPlan]. If a step fails, the remaining steps still run, unless the step is a
/// prerequisite.
final class MigrationExecutor {
  private static final int SHOWN_MAX = 10;
  private static final long POLL_MILLIS = 200;

  private final CommandSession session;
  private final List<String> problems = new ArrayList<>();
  private final Set<String> failedSubjects = new HashSet<>();
  private int waiting;

  /// The time that failed comparisons have taken in this step since the last successful one.
  private long wastedNanos;

  MigrationExecutor(CommandSession session) {
    this.session = session;
  }

  ExitCode run(MigrationPlan plan) throws InterruptedException {
    for (var step : plan.steps()) {
      int earlier = problems.size();
      wastedNanos = 0;
      for (var task : step.tasks()) {
        execute(task);
      }
      if (step.isPrerequisite() && problems.size() > earlier) {
        session.print(
            "the import stopped at a step that the later steps depend on; correct the error and repeat the command");
        printProblems();
        return ExitCode.FAILED;
      }
    }
    int before = problems.size();
    var created = plan.newZones().stream().filter(zone -> !failedSubjects.contains(zone)).toList();
    await(created);
    int failed = problems.size() - before;
    if (!plan.newZones().isEmpty()) {
      int here = created.size() - failed - waiting;
      session.print(here + " of " + plan.newZones().size() + " new zones were transferred");
    }
    if (failed + waiting > 0) {
      session.print(
          "the cluster keeps trying to transfer the remaining zones; to see"
              + " why a transfer fails, run: swarmctl zone refresh ZONE");
    }
    session
        .cluster()
        .call(admin -> admin.getStatus(StatusRequest.getDefaultInstance()))
        .getWarningDetailsList()
        .stream()
        .filter(warning -> created.contains(warning.getZone()))
        .forEach(warning -> session.warn(warning.getText()));
    printProblems();
    return problems.isEmpty() ? waiting == 0 ? ExitCode.DONE : ExitCode.NOT_LIVE : ExitCode.FAILED;
  }

  List<String> problems() {
    return problems;
  }

  private void execute(MigrationStep.Task task) throws InterruptedException {
    String problem;
    try {
      problem = task.comparison().isPresent() ? compare(task.comparison().get()) : "";
      problem =
          problem.isEmpty() ? session.cluster().call(task.call()) : "not imported: " + problem;
    } catch (CommandFailure e) {
      e.rethrowIfUnreachable();
      problem = String.join("; ", e.lines());
    }
    if (!problem.isEmpty()) {
      problems.add(task.subject() + ": " + problem);
      failedSubjects.add(task.subject());
    }
  }

  /// Returns why a zone from a third server must not be served, or an empty string.
  private String compare(CompareZoneRequest request) throws InterruptedException {
    if (request.getAddress().isEmpty()) {
      return "it cannot be compared with the old server; see the warnings of the plan";
    }
    if (wastedNanos > session.cluster().timeout().toNanos()) {
      return "the comparisons of the earlier zones have failed";
    }
    long startNanos = System.nanoTime();
    try {
      var result = ZoneComparison.fetch(session, request);
      wastedNanos = 0;
      return result.isSame()
          ? ""
          : ("the primary server gives the nodes other records than the old server has (%s), perhaps from another view;"
                  + " select the right view with a TSIG key, or refresh the old server, and repeat the import")
              .formatted(
                  result.lines().stream()
                      .limit(1)
                      .map(line -> line.replaceAll(" +", " "))
                      .collect(Collectors.joining()));
    } catch (CommandFailure e) {
      e.rethrowIfUnreachable();
      wastedNanos += System.nanoTime() - startNanos;
      return String.join("; ", e.lines())
          + "; allow the nodes on both servers and repeat the import, or use --no-compare if the primary server has no views";
    }
  }

  /// Waits until the first transfer attempt of each zone has finished, or until `--timeout`
  /// expires.
  private void await(List<String> zones) throws InterruptedException {
    long end = System.nanoTime() + session.cluster().timeout().toNanos();
    var open = new ArrayList<>(zones);
    while (!open.isEmpty() && System.nanoTime() < end) {
      for (var zone : List.copyOf(open)) {
        if (isRefreshDone(zone)) {
          open.remove(zone);
        }
      }
      if (!open.isEmpty()) {
        Thread.sleep(POLL_MILLIS);
      }
    }
    waiting = open.size();
  }

  private boolean isRefreshDone(String zone) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone).build();
    PrimaryStatus now;
    try {
      now = session.cluster().call(admin -> admin.getPrimaries(request));
    } catch (CommandFailure e) {
      e.rethrowIfUnreachable();
      return true; // the cluster rejected the zone, and execute() has already recorded the error
    }
    if (now.getContact().getAnswered() < now.getSource().getAsked()) {
      return false;
    }
    if (!now.getContact().getFailure().isEmpty()) {
      problems.add(zone + ": " + now.getContact().getFailure());
    }
    return true;
  }

  private void printProblems() {
    session.terminal().out().flush();
    var err = session.terminal().err();
    problems.stream()
        .limit(SHOWN_MAX)
        .forEach(each -> err.println("swarmctl: " + Printable.of(each)));
    if (problems.size() > SHOWN_MAX) {
      err.println("swarmctl: and " + (problems.size() - SHOWN_MAX) + " more");
    }
  }
}
