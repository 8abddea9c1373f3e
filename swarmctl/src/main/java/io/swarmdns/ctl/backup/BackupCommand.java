package io.swarmdns.ctl.backup;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl backup`: encrypted copies of all zones, on several nodes.
@Command(
    name = "backup",
    description = "Encrypted backups of all zones, kept by several nodes.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Nodes make backups by themselves as soon as somebody can open them:",
      "  swarmctl backup keygen alice            # alice.key, under a passphrase: keep it"
          + " elsewhere",
      "  swarmctl backup recipients add alice alice.pub",
      "  swarmctl backup list",
      "When no node is left: swarmdnsd restore --help"
    })
public final class BackupCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        BackupKeygenCommand.class,
        BackupRecipientsCommand.class,
        BackupNowCommand.class,
        BackupListCommand.class,
        BackupReportCommand.class,
        BackupShowCommand.class,
        BackupRestoreCommand.class,
        BackupVerifyCommand.class,
        BackupDrillCommand.class);
  }
}
