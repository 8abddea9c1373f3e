package io.swarmdns.ctl.config.plan;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.PrimaryStatus;
import io.swarmdns.proto.ZoneRequest;
import java.util.ArrayList;
import java.util.List;

/// Executes a [MigrationPlan]. If a step fails, the remaining steps still run, unless the step is a
/// prerequisite.
final class MigrationExecutor {
  private static final int SHOWN_MAX = 10;
  private static final long POLL_MILLIS = 200;

  private final CommandSession session;
  private final List<String> problems = new ArrayList<>();
  private int waiting;

  MigrationExecutor(CommandSession session) {
    this.session = session;
  }

  ExitCode run(MigrationPlan plan) throws InterruptedException {
    for (var step : plan.steps()) {
      int earlier = problems.size();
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
    await(plan.newZones());
    int failed = problems.size() - before;
    if (!plan.newZones().isEmpty()) {
      int here = plan.newZones().size() - failed - waiting;
      session.print(here + " of " + plan.newZones().size() + " new zones were transferred");
    }
    if (failed + waiting > 0) {
      session.print(
          "the cluster keeps trying to transfer the remaining zones; to see"
              + " why a transfer fails, run: swarmctl zone refresh ZONE");
    }
    printProblems();
    return problems.isEmpty() ? waiting == 0 ? ExitCode.DONE : ExitCode.NOT_LIVE : ExitCode.FAILED;
  }

  List<String> problems() {
    return problems;
  }

  private void execute(MigrationStep.Task task) throws InterruptedException {
    try {
      var problem = session.cluster().call(task.call());
      if (!problem.isEmpty()) {
        problems.add(task.subject() + ": " + problem);
      }
    } catch (CommandFailure e) {
      e.rethrowIfUnreachable();
      problems.add(task.subject() + ": " + String.join("; ", e.lines()));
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
