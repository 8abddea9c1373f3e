package io.swarmdns.ctl.swarm;

import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.LabelledText;
import io.swarmdns.ctl.output.Terminal;
import io.swarmdns.proto.DoctorCheck;
import io.swarmdns.system.Plural;
import java.util.ArrayList;
import java.util.List;

/// Prints the results of `swarmctl doctor` as text, followed by their totals.
record DoctorText(Terminal terminal, List<DoctorCheck> checks) {
  private static final String NOT_APPLICABLE = "not applicable";
  private static final List<String> RESULTS =
      List.of("failed", "warning", "unknown", "passed", NOT_APPLICABLE);

  void print() {
    checks.forEach(this::printCheck);
    terminal.out().println();
    terminal.out().println(totals());
  }

  private void printCheck(DoctorCheck check) {
    var text = new LabelledText(terminal);
    var label = result(check).equals(NOT_APPLICABLE) ? "n/a" : result(check);
    var findings = check.getFindingsList();
    boolean isList = findings.size() != 1;
    text.print(label, check.getTitle() + (isList ? "" : ": " + findings.getFirst().getText()));
    for (int i = 0; i < findings.size(); i++) {
      if (isList) {
        text.printItem(findings.get(i).getText());
      }
      var command = findings.get(i).getCommand();
      boolean isRepeated =
          i + 1 < findings.size() && findings.get(i + 1).getCommand().equals(command);
      if (!command.isEmpty() && !isRepeated) {
        text.printCommand(command);
      }
    }
  }

  private String totals() {
    var totals = new ArrayList<String>();
    for (var result : RESULTS) {
      long count = checks.stream().filter(check -> result(check).equals(result)).count();
      if (count > 0) {
        totals.add(result.equals("warning") ? Plural.of(count, result) : count + " " + result);
      }
    }
    return String.join(", ", totals);
  }

  private static String result(DoctorCheck check) {
    return check.getUnchecked().isEmpty() ? Cells.enumText(check.getState()) : check.getUnchecked();
  }
}
