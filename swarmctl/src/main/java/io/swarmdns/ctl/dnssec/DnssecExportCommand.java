package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The command `swarmctl dnssec export`.
@Command(
    name = "export",
    description =
        "Exports the DNSSEC keys of a zone as BIND key files (K*.key, K*.private and K*.state).",
    footer = {
      "",
      "The files contain the private keys: anyone who can read them can sign the zone.",
      "",
      "BIND reads each key's role and state from its .state file. For Knot DNS and PowerDNS,"
          + " the comments in each .key file list the commands that import the key with its role.",
      "",
      "Example:",
      "  swarmctl dnssec export example.org /root/keys"
    })
final class DnssecExportCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Parameters(
      index = "1",
      paramLabel = "DIRECTORY",
      description =
          "Directory for the key files. The keys of a zone in a view go to DIRECTORY/VIEW.")
  private Path directory = Path.of("");

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var request = zone.request();
    var pairs = session.cluster().call(admin -> admin.exportZoneKeys(request));
    var export = new BindKeyExport(zone.id(), pairs.getKeysList(), Instant.now());
    export.write(directory).forEach(file -> session.print(file.toString()));
    pairs.getWarningsList().forEach(session::warn);
    export.warnings().forEach(session::warn);
    if (session.isJson()) {
      session.done("");
    }
    return ExitCode.DONE;
  }
}
