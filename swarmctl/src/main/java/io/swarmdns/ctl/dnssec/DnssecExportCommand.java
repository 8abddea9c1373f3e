package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ZoneRequest;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `swarmctl dnssec export`.
@Command(
    name = "export",
    description = "Writes the keys of a zone into files as BIND has them (K*.key, K*.private).",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Whoever has these files can sign the zone.",
      "",
      "Example:",
      "  swarmctl dnssec export example.org /root/keys"
    })
final class DnssecExportCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Parameters(index = "1", paramLabel = "DIRECTORY", description = "Where the files go.")
  private Path directory = Path.of(".");

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    var pairs = session.cluster().call(admin -> admin.exportZoneKeys(request));
    for (var pair : pairs.getKeysList()) {
      session.print(BindKeyFiles.write(zone.origin(), pair, directory).toString());
    }
    if (session.isJson()) {
      session.done("");
    }
    return ExitCode.DONE;
  }
}
