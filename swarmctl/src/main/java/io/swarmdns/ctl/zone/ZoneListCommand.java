package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.connect.ZoneListPager;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ListZonesRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl zone list`: page after page, so that any number of zones takes the same memory.
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists zones in canonical order.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl zone list",
      "  swarmctl zone list --deleted",
      "  swarmctl zone list customer -o json | jq -r '.zones[].origin'"
    })
final class ZoneListCommand extends SwarmCommand {
  private static final int PAGE_SIZE = 1000;

  @Parameters(
      arity = "0..1",
      paramLabel = "TEXT",
      defaultValue = "",
      description = "Only zones whose name contains this.")
  private String contains = "";

  @Option(
      names = "--deleted",
      description =
          "Zones that were deleted, the last one first, by whom and when. Those with a number of "
              + "records can be had back with zone undelete; of the others zone history is left.")
  private boolean deleted;

  @Option(
      names = "--page-size",
      paramLabel = "N",
      defaultValue = "" + PAGE_SIZE,
      hidden = true,
      description = "Zones asked for at once, 1 to 10000.")
  private int pageSize = PAGE_SIZE;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    if (deleted) {
      var listing = session.listing(DeletedZoneLookup.COLUMNS, "deleted_zones", "no deleted zones");
      DeletedZoneLookup.all(session, contains).forEach(listing::add);
      listing.end();
      return ExitCode.DONE;
    }
    var listing = session.listing(ZoneColumns.COLUMNS, "zones", "no zones");
    ZoneListPager.read(
        session.cluster(),
        ListZonesRequest.newBuilder().setPageSize(pageSize).setContains(contains),
        page -> {
          page.forEach(listing::add);
          // Nobody reads any longer when, for instance, it was piped into head.
          return !session.terminal().out().checkError();
        });
    listing.end();
    return ExitCode.DONE;
  }
}
