package io.swarmdns.ctl.record;

import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.typed.RdataArguments;
import io.swarmdns.proto.Operation;
import picocli.CommandLine.Command;

/// `swarmctl record add`.
@Command(
    name = "add",
    description = "Adds records to a name. Those that are there stay.",
    preprocessor = ZonesOption.ZonePlaceholder.class,
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl record add example.org @ MX 10 mail.example.net.",
      "  swarmctl record add example.org www AAAA 2001:db8::1 --comment \"dual stack\""
    })
final class RecordAddCommand extends RRsetEditCommand {
  @Override
  Operation operation(RdataArguments records, OwnerState existing) {
    return Operation.newBuilder().setAdd(rrsetWithTtl(records)).build();
  }
}
