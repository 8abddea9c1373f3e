package io.swarmdns.ctl.secondary;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.SecondarySetting;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl secondary add`.
@Command(
    name = "add",
    description = "Has a server told when zones change (NOTIFY), from now on.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "The same address once more replaces its key and zones.",
      "",
      "Examples:",
      "  swarmctl secondary add 192.0.2.53",
      "  swarmctl secondary add 192.0.2.53 --key transfer.example.org --zone example.org",
      "  swarmctl secondary add --to-ns"
    })
final class SecondaryAddCommand extends SwarmCommand {
  @Mixin private SecondaryArgument server = new SecondaryArgument();

  @Option(
      names = "--key",
      paramLabel = "NAME",
      defaultValue = "",
      description = "Key that signs what it is told (TSIG). Default: none.")
  private String key = "";

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Only of this zone and those below; may be repeated. Default: every zone.")
  private List<String> zones = List.of();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request =
        SecondarySetting.newBuilder()
            .setAddress(server.name())
            .setKey(key)
            .addAllZones(zones.stream().map(ZoneOrigins::absolute).toList())
            .build();
    session.cluster().call(admin -> admin.addSecondary(request));
    session.done(server.text() + " will be told when zones change; see swarmctl secondary list");
    return ExitCode.DONE;
  }
}
