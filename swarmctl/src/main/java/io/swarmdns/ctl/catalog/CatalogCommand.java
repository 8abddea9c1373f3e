package io.swarmdns.ctl.catalog;

import io.swarmdns.ctl.command.CommandGroup;
import io.swarmdns.ctl.command.SwarmctlVersion;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl catalog`: zones that list zones.
@Command(
    name = "catalog",
    description = "Catalog zones: servers tell each other by them which zones there are.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  swarmctl catalog follow catalog.example --from 192.0.2.1 --key transfer.example.org",
      "  swarmctl catalog create catalog.example.net",
      "  swarmctl catalog list"
    })
public final class CatalogCommand extends CommandGroup {
  @Override
  public List<Class<?>> commands() {
    return List.of(
        CatalogFollowCommand.class,
        CatalogCreateCommand.class,
        CatalogListCommand.class,
        CatalogShowCommand.class,
        CatalogConfirmCommand.class,
        CatalogTemplateCommand.class,
        CatalogReleaseCommand.class);
  }
}
