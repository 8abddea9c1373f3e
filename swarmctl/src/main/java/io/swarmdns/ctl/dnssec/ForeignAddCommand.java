package io.swarmdns.ctl.dnssec;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.ForeignKeysChange;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl dnssec foreign add`.
@Command(
    name = "add",
    description = "Shows keys of others beside the zone's own.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Bring all of them: what signs their records, and what signs their keys. They are to show",
      "yours, too: swarmctl dnssec keys ZONE -o json has them, or dig ZONE DNSKEY.",
      "",
      "Examples:",
      "  swarmctl dnssec foreign add example.org Kexample.org.+013+12345.key",
      "  swarmctl dnssec foreign add example.org \"example.org. IN DNSKEY 257 3 13 mdsswUyr...\""
    })
final class ForeignAddCommand extends SwarmCommand {
  @Mixin private ForeignKeyArguments keys = new ForeignKeyArguments();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var change =
        ForeignKeysChange.newBuilder().setOrigin(keys.origin()).addAllAdd(keys.data()).build();
    DnssecStatusView.show(
        session, session.cluster().call(admin -> admin.changeForeignKeys(change)));
    return ExitCode.DONE;
  }
}
