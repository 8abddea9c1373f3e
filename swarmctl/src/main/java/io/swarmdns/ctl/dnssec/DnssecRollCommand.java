package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.RollKeysRequest;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl dnssec roll`.
@Command(
    name = "roll",
    description = "Begins to replace the keys of a zone.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "The swarm waits for what resolvers may have cached, and for the parent's DS record.",
      "",
      "Examples:",
      "  swarmctl dnssec roll example.org",
      "  swarmctl dnssec roll example.org --zsk"
    })
final class DnssecRollCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();

  @ArgGroup private KeyRoleOption keyRole = new KeyRoleOption();

  /// One of the two.
  private static final class KeyRoleOption {
    @Option(names = "--zsk", description = "Only the key that signs the records.")
    private boolean zsk;

    @Option(names = "--ksk", description = "Only the key that the parent leads to.")
    private boolean ksk;
  }

  @Option(
      names = "--now",
      description =
          "The new key signs at once: for a key that others have. Until the TTL of the DNSKEY"
              + " records is over, an hour by default, some resolvers refuse the zone.")
  private boolean now;

  @Option(
      names = "--keep",
      description =
          "Replaces nothing: says that nobody can have the keys from a primary that was removed.")
  private boolean keep;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request =
        RollKeysRequest.newBuilder()
            .setOrigin(zone.origin())
            .setAtOnce(now)
            .setKeep(keep)
            .setWhich(
                keyRole.zsk
                    ? RollKeysRequest.Which.ZONE
                    : keyRole.ksk ? RollKeysRequest.Which.ENTRY : RollKeysRequest.Which.ALL)
            .build();
    DnssecStatusView.show(session, session.cluster().call(admin -> admin.rollKeys(request)));
    return ExitCode.DONE;
  }
}
