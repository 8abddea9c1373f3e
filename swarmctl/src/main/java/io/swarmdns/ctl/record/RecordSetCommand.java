package io.swarmdns.ctl.record;

import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.typed.RdataArguments;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.RRsetText;
import java.util.List;
import picocli.CommandLine.Command;

/// `swarmctl record set`.
@Command(
    name = "set",
    description = "Makes the records of a name and type exactly these, or changes their TTL alone.",
    preprocessor = ZonesOption.ZonePlaceholder.class,
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl record set example.org www A 192.0.2.1 192.0.2.2 --ttl 300",
      "  swarmctl record set example.org www --ttl 5m",
      "  swarmctl record set --zones '*' @ MX 10 mail.example.net.",
      "  swarmctl record set example.org @ TXT \"v=spf1 mx -all\" --wait live"
    })
final class RecordSetCommand extends RRsetEditCommand {
  @Override
  boolean allowsTtlOnly() {
    return true;
  }

  @Override
  Operation operation(RdataArguments records, OwnerState existing) throws InterruptedException {
    var rrset = rrsetWithTtl(records);
    if (rrset.getRecordsCount() == 0) {
      var now = singleRrset(existing.rrsets(type()), records.owner());
      existing.expect(now);
      rrset.setType(now.getType()).addAllRecords(now.getRecordsList());
    }
    return Operation.newBuilder().setSet(rrset).build();
  }

  /// The record set whose TTL is meant.
  private RRsetText singleRrset(List<RRsetText> rrsets, String owner) {
    if (rrsets.isEmpty()) {
      throw CommandFailure.refused(
          owner + " has no records " + (type().isEmpty() ? "" : "of type " + type() + " ") + "yet");
    }
    if (rrsets.size() > 1) {
      var types = rrsets.stream().map(RRsetText::getType).toList();
      throw CommandFailure.usage(
          owner + " has " + String.join(", ", types) + ": say of which type");
    }
    return rrsets.getFirst();
  }
}
