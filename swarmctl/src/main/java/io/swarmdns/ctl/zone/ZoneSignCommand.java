package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.bulk.BulkReport;
import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.dnssec.DnssecStatusView;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.SignZoneRequest;
import io.swarmdns.proto.ZoneSigning;
import io.swarmdns.system.Plural;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "sign",
    description = "Enables DNSSEC for a zone: the cluster signs it and renews the signatures.",
    preprocessor = ZonesOption.ZonePlaceholder.class,
    footer = {
      "",
      "After signing, swarmctl dnssec status shows when to add the DS record to the"
          + " parent zone, and swarmctl dnssec ds prints that record for your registrar."
          + " For a zone with --delegate, the cluster adds the record by itself.",
      "",
      "Examples:",
      "  swarmctl zone sign example.org",
      "  swarmctl zone sign --zones '*.example' --policy shops"
    })
final class ZoneSignCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private ZonesOption zonesOption = new ZonesOption();
  @Mixin private YesOption yes = new YesOption();

  @Option(
      names = "--policy",
      paramLabel = "NAME",
      defaultValue = "",
      description =
          "Signing policy; see swarmctl dnssec policy. Default: the policy named default.")
  private String policy = "";

  @Option(
      names = "--reuse-keys",
      description =
          "Sign with the keys and policy of a deleted zone of the same name, so that the DS"
              + " records in the parent zone stay valid.")
  private boolean reuseKeys;

  @Option(
      names = "--ignore-ds",
      description =
          "Sign although the parent zone has DS records only for other keys, such as those of the zone's other operator.")
  private boolean ignoreDs;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    if (zonesOption.isGiven()) {
      return signAll(session, zonesOption.zones(session, zone.view()));
    }
    DnssecStatusView.show(session, sign(session, zone.id()));
    return ExitCode.DONE;
  }

  private ExitCode signAll(CommandSession session, List<String> zones) throws InterruptedException {
    if (!session.confirmed("Sign " + Plural.of(zones.size(), "zone") + "?", yes)) {
      return ExitCode.FAILED;
    }
    var report = new BulkReport(session);
    for (var origin : zones) {
      BulkReport.Work work =
          () -> {
            sign(session, origin).getWarningsList().forEach(session::warn);
            return BulkReport.ZoneResult.DONE;
          };
      if (!report.add(origin, work)) {
        session.warn("stopped at " + origin + "; repeat the command to sign the remaining zones");
        break;
      }
    }
    return report.finish("signed");
  }

  private ZoneSigning sign(CommandSession session, String origin) throws InterruptedException {
    var request =
        SignZoneRequest.newBuilder()
            .setOrigin(origin)
            .setPolicy(policy)
            .setReuseKeys(reuseKeys)
            .setIgnoreDs(ignoreDs)
            .build();
    return session.cluster().call(admin -> admin.signZone(request));
  }
}
