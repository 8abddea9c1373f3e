package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.RecordFilter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.edit.ExportedRecord;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.proto.ExportRequest;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl record list`.
@Command(
    name = "list",
    aliases = {"ls", "get", "show"},
    description = "Shows the records of a zone: all, those of a name, or those of a type there.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl record list example.org",
      "  swarmctl record list example.org www",
      "  swarmctl record list example.org 192.0.2.1",
      "  swarmctl record list example.org @ MX -o json | jq -r '.records[].data'"
    })
final class RecordListCommand extends SwarmCommand {
  @Mixin private RecordFilter filter = new RecordFilter();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var names = new NameArguments(filter.origin(), new NamePrompt(session));
    String value = filter.value();
    var request =
        ExportRequest.newBuilder()
            .setOrigin(filter.origin())
            .setOwner(value.isEmpty() ? filter.owner(names) : "")
            .setType(filter.type());
    var listing = session.listing(ExportedRecord.COLUMNS, "records", "no such records");
    ExportedRecord.forEach(
        session,
        request.build(),
        record -> {
          if (record.data().toLowerCase(Locale.ROOT).contains(value)) {
            listing.add(record);
          }
        });
    listing.end();
    return ExitCode.DONE;
  }
}
