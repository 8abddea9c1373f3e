package io.swarmdns.ctl.issuer;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.IssuerStatus;
import io.swarmdns.proto.ShowIssuerRequest;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl issuer show`.
@Command(
    name = "show",
    description = "Shows until when certificates can be issued, and whom another issuer concerns.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "FORMER AT: nodes whose own certificate is of a former issuer, or that are silent.",
      "UNKNOWN: whose keys are not known yet, so that a new issuer would shut them out.",
      "",
      "Example:",
      "  swarmctl issuer show"
    })
final class IssuerShowCommand extends SwarmCommand {
  static final Columns<IssuerStatus> COLUMNS =
      Columns.<IssuerStatus>none()
          .with("NAME", "name", IssuerStatus::getName)
          .with("BEGINS", "begins", issuer -> Cells.time(issuer.getBeginMillis()))
          .with("ENDS", "ends", issuer -> Cells.time(issuer.getEndMillis()))
          .with("FORMER AT", "former_at", issuer -> List.copyOf(issuer.getFormerAtList()))
          .with("UNKNOWN", "unknown", issuer -> List.copyOf(issuer.getUnknownList()));

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ShowIssuerRequest.getDefaultInstance();
    session.show(COLUMNS, session.cluster().call(admin -> admin.showIssuer(request)));
    return ExitCode.DONE;
  }
}
