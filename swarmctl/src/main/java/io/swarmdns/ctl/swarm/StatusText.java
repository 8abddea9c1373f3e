package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.node.NodeColumns;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Colours;
import io.swarmdns.ctl.output.LabelledText;
import io.swarmdns.ctl.output.LineWrapper;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.proto.ClusterProblem;
import io.swarmdns.proto.PendingSummary;
import io.swarmdns.proto.SwarmStatus;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Prints a cluster's status as text: the verdict, the problems, the pending steps and the nodes.
record StatusText(Terminal terminal, SwarmStatus status) {
  /// Omits the internals on a terminal. A pipe gets them, because scripts may read them.
  void print() {
    if (terminal.isTerminal()) {
      printFindings();
      NodeColumns.BRIEF.printTable(terminal, NodeColumns.rows(status));
    } else {
      printWithDetails();
    }
  }

  void printWithDetails() {
    printFindings();
    ClusterStatusView.COLUMNS.printDetails(terminal, status);
    terminal.out().println();
    NodeColumns.COLUMNS.printTable(terminal, NodeColumns.rows(status));
  }

  private void printFindings() {
    var verdict = status.getVerdict();
    var unreachable = verdict.getUnreachable();
    var summary = (unreachable.isEmpty() ? "" : unreachable + ". ") + verdict.getService();
    var colours = new Colours(terminal);
    for (var line : LineWrapper.lines(terminal, 0, Printable.of(summary))) {
      terminal.out().println(verdict.getEditable() ? line : colours.bad(line));
    }
    LineWrapper.print(terminal, "", 0, Printable.of(verdict.getTolerance()));
    terminal.out().println();

    var text = new LabelledText(terminal);
    status.getProblemsList().stream().distinct().forEach(problem -> printProblem(text, problem));
    var steps = status.getPending().getStepsList();
    steps.forEach(step -> printPending(text, step));
    if (status.getProblemsCount() + steps.size() > 0) {
      terminal.out().println();
    }
  }

  private void printProblem(LabelledText text, ClusterProblem problem) {
    var severity = Cells.enumText(problem.getSeverity());
    var message = reporters(problem) + problem.getMessage();
    if (problem.getRemedy().isEmpty()) {
      text.print(severity, message);
    } else if (terminal.isTerminal()) {
      text.print(severity, message);
      text.printMore(problem.getRemedy());
    } else {
      text.print(severity, message + ". " + problem.getRemedy());
    }
  }

  private static String reporters(ClusterProblem problem) {
    if (problem.getNodesCount() == 0) {
      return "";
    }
    var since = Instant.ofEpochMilli(problem.getSinceMillis()).truncatedTo(ChronoUnit.SECONDS);
    return "at %s since %s: ".formatted(String.join(", ", problem.getNodesList()), since);
  }

  private static void printPending(LabelledText text, PendingSummary.Entry step) {
    var zones = String.join(", ", step.getFirstZonesList());
    int more = step.getZoneCount() - step.getFirstZonesCount();
    text.print(
        "pending",
        step.getTitle()
            + ", for "
            + zones
            + (more > 0 ? " and " + Plural.of(more, "more zone") : ""));
    text.printCommand(
        step.getZoneCount() == 1
            ? ShellCommand.of("swarmctl dnssec status", zones).toString()
            : "swarmctl zone list --pending");
  }
}
