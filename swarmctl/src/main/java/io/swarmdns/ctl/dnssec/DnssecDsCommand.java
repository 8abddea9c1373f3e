package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl dnssec ds`.
@Command(
    name = "ds",
    description = "Prints the DS records that the parent zone is to have, and no others.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Copy them to your registrar. Once the parent has them (dig +short DS example.org), say so",
      "with --published: replaced keys go only then. Where the policy names the parent's servers,",
      "these are asked instead.",
      "",
      "Examples:",
      "  swarmctl dnssec ds example.org",
      "  swarmctl dnssec ds example.org --published"
    })
final class DnssecDsCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Option(names = "--published", description = "Says that the parent has exactly these records.")
  private boolean published;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    if (published) {
      DnssecStatusView.show(
          session, session.cluster().call(admin -> admin.confirmDelegation(request)));
      return ExitCode.DONE;
    }
    var signing = session.cluster().call(admin -> admin.getSigning(request));
    if (session.isJson()) {
      DnssecStatusView.show(session, signing);
      return ExitCode.DONE;
    }
    signing.getDelegationList().forEach(data -> session.print(zone.origin() + " IN DS " + data));
    if (signing.getEnding()) {
      session.warn("the parent is to have no DS record any more");
    } else if (signing.getDelegationCount() == 0) {
      session.warn(
          "the parent is to have no DS record yet: some resolvers still have the zone without"
              + " signatures; see swarmctl dnssec status "
              + zone.origin());
    }
    return ExitCode.DONE;
  }
}
