package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ListSigningRequest;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `swarmctl dnssec status`.
@Command(
    name = "status",
    description = "Says what happens next to the keys of a zone, or of all that are signed.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "VALID UNTIL is when resolvers would begin to refuse the zone if nobody signed it any more.",
      "While keys are replaced, it also shows which of them each node and secondary tells of.",
      "",
      "Examples:",
      "  swarmctl dnssec status",
      "  swarmctl dnssec status example.org"
    })
final class DnssecStatusCommand extends SwarmCommand {
  @Parameters(arity = "0..1", paramLabel = "ZONE", description = "The zone's name.")
  private String zone = "";

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    if (zone.isEmpty()) {
      var request = ListSigningRequest.getDefaultInstance();
      var reply = session.cluster().call(admin -> admin.listSigning(request));
      var listing =
          session.listing(
              DnssecStatusView.ZONES, "zones", "no zone is signed; see swarmctl zone sign");
      reply.getZonesList().forEach(listing::add);
      listing.end();
      reply.getZonesList().forEach(each -> DnssecStatusView.warnOfOfflineKskExpiry(session, each));
      long exposed =
          reply.getZonesList().stream().filter(each -> each.getWarningsCount() > 0).count();
      if (exposed > 0) {
        session.warn(
            "a removed node had keys of " + exposed + " zones; see swarmctl dnssec status ZONE");
      }
      return ExitCode.DONE;
    }
    var request =
        ZoneRequest.newBuilder().setOrigin(ZoneOrigins.absolute(zone)).setNameServers(true).build();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.getSigning(request)));
    return ExitCode.DONE;
  }
}
