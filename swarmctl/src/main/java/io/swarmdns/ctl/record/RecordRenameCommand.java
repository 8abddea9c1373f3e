package io.swarmdns.ctl.record;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.NamePrompt;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.NameArguments;
import io.swarmdns.proto.Operation;
import io.swarmdns.proto.Operations;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.ZoneEdit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `swarmctl record rename`.
@Command(
    name = "rename",
    aliases = "mv",
    description = "Gives all records of a name to another one that has none yet.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Names below it, and records that lead to it, stay as they are.",
      "",
      "Example:",
      "  swarmctl record rename example.org www web"
    })
final class RecordRenameCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private EditOptions edit = new EditOptions();

  @Parameters(index = "1", paramLabel = "OWNER", description = "The name that has the records.")
  private String owner = "";

  @Parameters(index = "2", paramLabel = "NEW", description = "The name that is to have them.")
  private String wanted = "";

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var names = new NameArguments(zone.origin(), new NamePrompt(session));
    String from = names.owner(owner);
    String to = names.owner(wanted);
    if (NameArguments.absolute(from, zone.origin()).equalsIgnoreCase(zone.origin())) {
      throw CommandFailure.usage("the zone's own name has its SOA, and stays");
    }
    var rrsets = ExistingRRsets.fetch(session, zone.origin(), from, "");
    if (rrsets.isEmpty() && edit.requestId().isEmpty()) { // else it may have been done
      throw CommandFailure.refused(from + " has no records in " + zone.origin());
    }
    var operations = Operations.newBuilder();
    operations.addOperations(Operation.newBuilder().setRemoveName(from));
    var changeset = edit.changeset(zone.origin());
    changeset.addPreconditions(
        Precondition.newBuilder().setOrigin(zone.origin()).setNameAbsent(to));
    for (var rrset : rrsets) {
      changeset.addPreconditions(
          Precondition.newBuilder().setOrigin(zone.origin()).setRrsetEquals(rrset));
      operations.addOperations(Operation.newBuilder().setSet(rrset.toBuilder().setOwner(to)));
    }
    changeset.addZones(ZoneEdit.newBuilder().setOrigin(zone.origin()).setOperations(operations));
    return new EditRunner(session, edit, "")
        .run(new ChangesetCall(changeset.build(), edit.level()));
  }
}
