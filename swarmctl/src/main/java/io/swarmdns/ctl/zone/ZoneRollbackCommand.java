package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.ZoneChangePlan;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `swarmctl zone rollback`.
@Command(
    name = "rollback",
    description = "Takes back the last change of a zone, or all since a serial; asks before.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Shows what will change. When the zone is changed by somebody else before the answer, nothing",
      "is done.",
      "",
      "The zone gets a new serial. Examples:",
      "  swarmctl zone rollback example.org              what it was before the last change",
      "  swarmctl zone rollback example.org 2026112401   what it was at this serial"
    })
final class ZoneRollbackCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private YesOption yes = new YesOption();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "SERIAL",
      converter = SerialConverter.class,
      description = "One of zone history. Default: the one before the last change.")
  private @Nullable Integer serial;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var changeset = edit.changeset(zone.origin());
    int to = serial == null ? previousSerial(session, changeset) : serial;
    changeset.addZones(ZoneEdit.newBuilder().setOrigin(zone.origin()).setRollBackTo(to));
    if (!yes.given() && !edit.dryRun()) {
      if (serial != null) {
        var request = ZoneRequest.newBuilder().setOrigin(zone.origin()).build();
        expect(session.cluster().call(admin -> admin.getZone(request)).getSerial(), changeset);
      }
      plan(session, changeset.build(), to).throwIfRefused();
      if (!session.confirmed("Roll back?", yes)) {
        return ExitCode.FAILED;
      }
    }
    return new EditRunner(session, edit, "")
        .run(new ChangesetCall(changeset.build(), edit.level()));
  }

  private ZoneChangePlan plan(CommandSession session, Changeset changeset, int to)
      throws InterruptedException {
    try {
      return new ChangesetCall(changeset, edit.level()).plan(session);
    } catch (CommandFailure e) {
      if (e.exitCode() != ExitCode.FAILED) {
        throw e;
      }
      // A node of an older version plans no edits: the difference is the same but for the serial.
      int now = changeset.getPreconditionsList().getLast().getSerialIs();
      var request =
          DiffRequest.newBuilder()
              .setOrigin(zone.origin())
              .setFromSerial(now)
              .setToSerial(to)
              .build();
      return ZoneChangePlan.show(
          session, session.cluster().stream(admin -> admin.getDiff(request)));
    }
  }

  /// What is taken back is what was seen.
  private void expect(int now, Changeset.Builder changeset) {
    changeset.addPreconditions(Precondition.newBuilder().setOrigin(zone.origin()).setSerialIs(now));
  }

  private int previousSerial(CommandSession session, Changeset.Builder changeset)
      throws InterruptedException {
    var request = HistoryRequest.newBuilder().setOrigin(zone.origin()).setPageSize(1).build();
    var last = session.cluster().call(admin -> admin.getHistory(request)).getEntriesList();
    if (last.isEmpty() || last.getFirst().getSerialBefore() == 0) {
      throw CommandFailure.refused(zone.origin() + " has not been changed yet");
    }
    expect(last.getFirst().getSerial(), changeset);
    return last.getFirst().getSerialBefore();
  }
}
