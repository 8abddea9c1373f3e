package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ZoneKeyInfo;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl dnssec foreign list`.
@Command(
    name = "list",
    description = "Lists the keys of others that a zone shows.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl dnssec foreign list example.org"})
final class ForeignListCommand extends SwarmCommand {
  private static final Columns<ZoneKeyInfo> COLUMNS =
      Columns.<ZoneKeyInfo>none()
          .with("TAG", "tag", ZoneKeyInfo::getTag)
          .with("ALGORITHM", "algorithm", ZoneKeyInfo::getAlgorithm)
          .with("DNSKEY", "dnskey", ZoneKeyInfo::getDnskey)
          .withDetail("DS", "ds", ZoneKeyInfo::getDs);

  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    var signing = session.cluster().call(admin -> admin.getSigning(request));
    var listing = session.listing(COLUMNS, "keys", "nobody else signs the zone");
    signing.getForeignKeysList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
