package io.swarmdns.ctl.secondary;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ListSecondariesRequest;
import io.swarmdns.proto.SecondaryStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/// `swarmctl secondary list`.
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists who is told when zones change, and who has followed.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "STATE is current, behind (zones have changed that it is not known to have yet), silent (it",
      "does not answer), or empty as long as there was nothing to tell.",
      "",
      "Example:",
      "  swarmctl secondary list"
    })
final class SecondaryListCommand extends SwarmCommand {
  private static final Columns<SecondaryStatus> COLUMNS =
      Columns.<SecondaryStatus>none()
          .with("SECONDARY", "address", status -> status.getSetting().getAddress())
          .with("STATE", "state", SecondaryListCommand::state)
          .with("ZONES BEHIND", "zones_behind", SecondaryStatus::getZonesBehind)
          .with("SECONDS", "behind_seconds", SecondaryListCommand::behind)
          .with("SUCH AS", "examples", status -> status.getExamplesList())
          .with("KEY", "key", status -> Cells.orNull(status.getSetting().getKey()))
          .withTableOnly(
              "ONLY ZONES", status -> Cells.abbreviate(status.getSetting().getZonesList()))
          .withDetail("ONLY ZONES", "zones", SecondaryListCommand::zones)
          .with("PROBLEM", "problem", status -> Cells.orNull(status.getProblem()))
          .withDetail("BY NS RECORDS", "of_ns_records", SecondaryStatus::getOfNsRecords);

  private static @Nullable Object state(SecondaryStatus status) {
    return switch (status.getContact()) {
      case REACHED -> status.getZonesBehind() == 0 ? "current" : "behind";
      case SILENT_SECONDARY -> "silent";
      case CONTACT_UNSPECIFIED, UNRECOGNIZED -> null;
    };
  }

  private static @Nullable Object behind(SecondaryStatus status) {
    return status.getZonesBehind() == 0 ? null : status.getBehindSeconds();
  }

  private static @Nullable Object zones(SecondaryStatus status) {
    var zones = status.getSetting().getZonesList();
    return zones.isEmpty() ? null : zones;
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ListSecondariesRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listSecondaries(request));
    var listing = session.listing(COLUMNS, "secondaries", "nobody is told when zones change");
    reply.getSecondariesList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
