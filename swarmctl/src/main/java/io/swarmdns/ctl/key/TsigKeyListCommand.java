package io.swarmdns.ctl.key;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ListKeysRequest;
import io.swarmdns.proto.SharedKeyInfo;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl key list`.
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists keys without their secrets, and what uses them.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {"", "Example:", "  swarmctl key list"})
final class TsigKeyListCommand extends SwarmCommand {
  private static final Columns<SharedKeyInfo> COLUMNS =
      Columns.<SharedKeyInfo>none()
          .with("NAME", "name", SharedKeyInfo::getName)
          .with("ALGORITHM", "algorithm", SharedKeyInfo::getAlgorithm)
          .with("CREATED", "created", key -> Cells.time(key.getCreatedMillis()))
          .with("USED BY", "uses", key -> List.copyOf(key.getUsesList()));

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var request = ListKeysRequest.getDefaultInstance();
    var reply = session.cluster().call(admin -> admin.listKeys(request));
    var listing = session.listing(COLUMNS, "keys", "no keys");
    reply.getKeysList().forEach(listing::add);
    listing.end();
    return ExitCode.DONE;
  }
}
