package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.dnssec.DnssecStatusView;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.SignZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl zone sign`.
@Command(
    name = "sign",
    description = "Has the swarm sign a zone (DNSSEC), and keep it signed.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Afterwards swarmctl dnssec status says when the parent zone is to have a DS record, and",
      "swarmctl dnssec ds prints it for your registrar.",
      "",
      "Example:",
      "  swarmctl zone sign example.org"
    })
final class ZoneSignCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      description = "Of swarmctl dnssec policy; the usual one by default.")
  private String policy = "";

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = SignZoneRequest.newBuilder().setOrigin(zone.origin()).setPolicy(policy).build();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.signZone(request)));
    return ExitCode.DONE;
  }
}
