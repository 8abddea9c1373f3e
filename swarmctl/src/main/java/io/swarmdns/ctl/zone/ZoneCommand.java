package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl zone`: what is done with whole zones.
@Command(
    name = "zone",
    description = "Lists, creates, shows, edits and deletes zones.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  swarmctl zone list",
      "  swarmctl zone edit example.org",
      "  swarmctl zone history example.org"
    })
public final class ZoneCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        ZoneListCommand.class,
        ZoneCreateCommand.class,
        ZoneDefaultsCommand.class,
        ZoneShowCommand.class,
        ZoneImportCommand.class,
        ZoneExportCommand.class,
        ZoneEditCommand.class,
        ZoneHistoryCommand.class,
        ZoneDiffCommand.class,
        ZoneRollbackCommand.class,
        ZoneDeleteCommand.class,
        ZoneUndeleteCommand.class,
        ZoneMoveCommand.class,
        ZoneNotifyCommand.class,
        ZoneReleaseCommand.class,
        ZoneSignCommand.class,
        ZoneUnsignCommand.class,
        ZoneFollowCommand.class,
        ZoneRefreshCommand.class,
        ZoneTransferCommand.class);
  }
}
