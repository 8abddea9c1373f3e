package io.swarmdns.ctl.admin;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.AdminInfo;
import io.swarmdns.proto.ListAdminsRequest;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl admin list`.
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists who may ask the swarm, and for what.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl admin list"})
final class AdminListCommand extends SwarmCommand {
  private static final Columns<AdminInfo> COLUMNS =
      Columns.<AdminInfo>none()
          .with("NAME", "name", AdminInfo::getName)
          .with("LEVEL", "level", admin -> Cells.enumText(admin.getLevel()))
          .with("CREATED", "created", admin -> Cells.time(admin.getCreatedMillis()))
          .with("ZONES", "zones", admin -> List.copyOf(admin.getZonesList()));

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ListAdminsRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listAdmins(request));
    var listing = session.listing(COLUMNS, "admins", "no administrators");
    reply.getAdminsList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
