package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.SignatureRequest;
import io.swarmdns.proto.SignatureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl dnssec request`.
@Command(
    name = "request",
    description = "Writes down what a KSK that is kept offline is to sign, for months ahead.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Carry FILE to the machine that has the KSK, sign it there (swarmctl dnssec sign-request),",
      "and bring back what comes of it (swarmctl dnssec import-response). The first time, that",
      "begins to replace the zone's KSK by the one outside. Until then nothing changes.",
      "",
      "Examples:",
      "  swarmctl dnssec request example.org example.org.request",
      "  swarmctl dnssec request example.org example.org.request --days 365"
    })
final class DnssecRequestCommand extends SwarmCommand {
  private static final Columns<SignatureText> COLUMNS =
      Columns.<SignatureText>none()
          .with("ZONE", "origin", SignatureText::getOrigin)
          .with("SIGNS UNTIL", "until", text -> Cells.time(text.getUntilMillis()))
          .with("SUM", "sum", SignatureText::getSum);

  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Parameters(index = "1", paramLabel = "FILE", description = "Where the request goes.")
  private Path file = Path.of("");

  @Option(
      names = "--days",
      paramLabel = "DAYS",
      description = "For how long signatures are asked for; 180 by default.")
  private int days;

  @Option(
      names = "--online",
      description = "The last request: the swarm makes the next KSK itself, and keeps it.")
  private boolean online;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var asked =
        SignatureRequest.newBuilder()
            .setOrigin(zone.origin())
            .setDays(days)
            .setOnline(online)
            .build();
    var request = session.cluster().call(admin -> admin.requestSignatures(asked));
    Files.writeString(file, request.getText());
    session.show(COLUMNS, request);
    session.print("next: swarmctl dnssec sign-request " + file + ", where the KSK is");
    return ExitCode.DONE;
  }
}
