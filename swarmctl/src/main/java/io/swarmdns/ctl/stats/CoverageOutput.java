package io.swarmdns.ctl.stats;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.proto.StatisticsCoverage;

/// Reports the traffic that a result is based on.
record CoverageOutput(StatisticsCoverage coverage) {
  void fields(JsonOutput json) {
    json.field("since", Cells.time(coverage.getSinceMillis()))
        .field("missing_nodes", coverage.getMissingNodesList())
        .field("other_servers", coverage.getOtherServers())
        .field("warnings", coverage.getWarningsList());
  }

  /// Writes to standard error, because scripts parse standard output.
  void print(CommandSession session) {
    session.terminal().out().flush();
    if (!session.isJson()) {
      session
          .terminal()
          .err()
          .println(
              "swarmctl: queries have been observed since "
                  + Columns.text(Cells.time(coverage.getSinceMillis())));
    }
    coverage.getWarningsList().forEach(session::warn);
  }
}
