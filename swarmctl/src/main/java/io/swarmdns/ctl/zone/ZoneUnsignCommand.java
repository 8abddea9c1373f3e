package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.dnssec.DnssecStatusView;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.EndSigningRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl zone unsign`.
@Command(
    name = "unsign",
    description = "Has a zone signed no more, once its parent has no DS record for it.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Remove the DS records at your registrar. Then say so with swarmctl dnssec ds ZONE",
      "--published, unless the policy names the parent's servers.",
      "",
      "Example:",
      "  swarmctl zone unsign example.org"
    })
final class ZoneUnsignCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Option(
      names = "--now",
      description =
          "Whatever the parent has: resolvers that find a DS record there refuse the zone.")
  private boolean now;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = EndSigningRequest.newBuilder().setOrigin(zone.origin()).setAtOnce(now).build();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.endSigning(request)));
    return ExitCode.DONE;
  }
}
