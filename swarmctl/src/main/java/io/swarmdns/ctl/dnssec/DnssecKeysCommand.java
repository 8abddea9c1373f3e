package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl dnssec keys`.
@Command(
    name = "keys",
    description = "Lists the keys of a zone.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "A key is early or coming before it does its work, active, replaced or late after it; the",
      "parent is wanted to have the DS record of the next one.",
      "",
      "Example:",
      "  swarmctl dnssec keys example.org -o json"
    })
final class DnssecKeysCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    var signing = session.cluster().call(admin -> admin.getSigning(request));
    var listing = session.listing(DnssecStatusView.KEYS, "keys", "no keys");
    signing.getKeysList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
