package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.peer.PeerConfigPrinter;
import io.swarmdns.ctl.peer.PeerSoftware;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.proto.ZoneRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl zone show`.
@Command(
    name = "show",
    aliases = "get",
    description = {
      "Shows what is known of a zone; its records: zone export.",
      "With --peer: what the other server is to be told that the zone goes to, or comes from."
    },
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl zone show example.org",
      "  swarmctl zone show example.org --peer bind"
    })
final class ZoneShowCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @Option(
      names = "--peer",
      paramLabel = "PROGRAM",
      description = {
        "Print the configuration of the other server of the zone's transfers, and the key if you",
        "may see its secret: ${COMPLETION-CANDIDATES}."
      })
  private @Nullable PeerSoftware peer;

  @Option(
      names = "--secondary",
      description = {
        "With --peer: of a server that has the zone from these nodes. Default: so it is unless the",
        "zone comes from a primary, whose configuration is printed then."
      })
  private boolean isForSecondary;

  @Option(
      names = "--key",
      paramLabel = "NAME",
      description = "With --peer, for a secondary: its key, where several may transfer the zone.")
  private String key = "";

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    if (peer != null) {
      new PeerConfigPrinter(
              session, peer, zone.origin(), isForSecondary || !key.isEmpty(), requestedKey())
          .show();
      return ExitCode.DONE;
    }
    var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
    session.show(ZoneColumns.DETAILS, session.cluster().call(admin -> admin.getZone(request)));
    return ExitCode.DONE;
  }

  private Optional<String> requestedKey() {
    return key.isEmpty() ? Optional.empty() : Optional.of(ZoneOrigins.absolute(key));
  }
}
