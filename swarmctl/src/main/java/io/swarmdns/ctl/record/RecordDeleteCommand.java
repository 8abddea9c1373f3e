package io.swarmdns.ctl.record;

import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.ctl.typed.RdataArguments;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.RRsetKey;
import io.swarmdns.proto.RRsetText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `swarmctl record delete`.
@Command(
    name = "delete",
    aliases = "rm",
    description = "Deletes records: some, all of a type, or all of a name.",
    preprocessor = ZonesOption.ZonePlaceholder.class,
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Examples:",
      "  swarmctl record delete example.org www A 192.0.2.1   this one",
      "  swarmctl record delete example.org www A             all addresses of www",
      "  swarmctl record delete example.org www               all that www has"
    })
final class RecordDeleteCommand extends RecordEditCommand {
  @Option(
      names = "--must-exist",
      description = "End with exit code 3 when there is nothing to delete.")
  private boolean mustExist;

  @Override
  protected void checkArguments() {
    if (mustExist && isBulk()) {
      throw CommandFailure.usage("--must-exist is for one zone");
    }
  }

  @Override
  Operation operation(RdataArguments typed, OwnerState existing) throws InterruptedException {
    var operation = Operation.newBuilder();
    if (type().isEmpty()) {
      confirm(existing);
      return operation.setRemoveName(typed.owner()).build();
    }
    if (!hasData()) {
      var key = RRsetKey.newBuilder().setOwner(typed.owner()).setType(type());
      return operation.setRemoveRrset(key).build();
    }
    return operation.setRemoveRecords(rrset(typed)).build();
  }

  /// The zone's own name has what makes mail and the web site work.
  private void confirm(OwnerState existing) throws InterruptedException {
    var terminal = existing.session().terminal();
    boolean isApex =
        NameArguments.absolute(existing.owner(), existing.origin())
            .equalsIgnoreCase(existing.origin());
    if (isApex && !dryRun() && terminal.isInteractive()) {
      var types = existing.rrsets("").stream().map(RRsetText::getType).toList();
      if (!terminal.confirm(
          "Delete what %s itself has, but SOA and NS: %s?"
              .formatted(existing.origin(), String.join(", ", types)))) {
        throw CommandFailure.failed("nothing was changed");
      }
    }
  }

  @Override
  ExitCode afterEdit(OwnerState existing, boolean changedNothing, ExitCode code)
      throws InterruptedException {
    if (!changedNothing || code != ExitCode.DONE) {
      return code;
    }
    var err = existing.session().terminal().err();
    var rrsets = existing.rrsets("");
    err.println(
        "swarmctl: "
            + Printable.of(existing.owner())
            + (rrsets.isEmpty() ? " has no records" : " has other records:"));
    for (var rrset : rrsets) {
      rrset.getRecordsList().forEach(data -> err.println("  " + rrset.getType() + " " + data));
    }
    return mustExist ? ExitCode.REFUSED : code;
  }
}
