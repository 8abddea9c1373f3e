package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.SignatureText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `swarmctl dnssec import-response`.
@Command(
    name = "import-response",
    description = "Brings back what a KSK that is kept offline has signed.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Every signature is verified first. Where the KSK is new, it takes over from the zone's",
      "former one: swarmctl dnssec status says when the parent is to have its DS record.",
      "",
      "Example:",
      "  swarmctl dnssec import-response example.org example.org.response"
    })
final class DnssecImportResponseCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Parameters(index = "1", paramLabel = "FILE", description = "Of swarmctl dnssec sign-request.")
  private Path file = Path.of("");

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var response =
        SignatureText.newBuilder()
            .setOrigin(zone.origin())
            .setText(Files.readString(file, StandardCharsets.UTF_8))
            .build();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.takeSignatures(response)));
    return ExitCode.DONE;
  }
}
