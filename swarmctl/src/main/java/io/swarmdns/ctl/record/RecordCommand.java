package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl record`: what is done with single records.
@Command(
    name = "record",
    description = "Shows, sets, adds, renames and deletes records of a zone.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  swarmctl record set example.org www A 192.0.2.1",
      "  swarmctl record delete example.org old"
    })
public final class RecordCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        RecordListCommand.class,
        RecordSetCommand.class,
        RecordAddCommand.class,
        RecordRenameCommand.class,
        RecordBatchCommand.class,
        RecordDeleteCommand.class);
  }
}
