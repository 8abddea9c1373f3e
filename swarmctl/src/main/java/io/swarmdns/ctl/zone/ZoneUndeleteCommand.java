package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.DeletedZone;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl zone undelete`.
@Command(
    name = "undelete",
    description = "Makes a deleted zone again, as it was, under the next serial.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "Its history goes on, and it is in the placement group that it was in. For how long a zone",
      "can be had back: zone list --deleted shows those that can. The backups reach further back:",
      "swarmctl backup restore.",
      "",
      "Examples:",
      "  swarmctl zone list --deleted",
      "  swarmctl zone undelete example.org"
    })
final class ZoneUndeleteCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private EditOptions edit = new EditOptions();

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException {
    var deleted = DeletedZoneLookup.find(session, zone.origin());
    deleted.ifPresent(this::check);
    if (edit.dryRun() && deleted.isPresent()) {
      session.print(
          "%s would come back, as it was at serial %d"
              .formatted(zone.origin(), SerialConverter.unsigned(deleted.get().getSerial())));
      return ExitCode.DONE;
    }
    int group =
        deleted.isPresent() ? deleted.get().getGroup() : groupOfZone(session, zone.origin());
    var changeset =
        edit.changeset(zone.origin())
            .clearPreconditions()
            .addZones(
                ZoneEdit.newBuilder().setOrigin(zone.origin()).setUndelete(true).setGroup(group))
            .build();
    return new EditRunner(session, edit, "").run(new ChangesetCall(changeset, edit.level()));
  }

  private void check(DeletedZone deleted) {
    var serial = edit.ifSerial();
    if (serial != null && serial != deleted.getSerial()) {
      throw CommandFailure.refused(
          "%s was deleted at serial %d, not %d"
              .formatted(
                  zone.origin(),
                  SerialConverter.unsigned(deleted.getSerial()),
                  SerialConverter.unsigned(serial)));
    }
  }

  /// Where somebody has made the zone meanwhile, or this very request before, the node that has it
  /// says so.
  private static int groupOfZone(CommandSession session, String origin)
      throws InterruptedException {
    var request = ZoneRequest.newBuilder().setOrigin(origin).build();
    try {
      return session.cluster().call(admin -> admin.getZone(request)).getGroup();
    } catch (CommandFailure e) {
      if (e.exitCode() != ExitCode.REFUSED) {
        throw e;
      }
      return 0; // there is neither a zone nor anything left of one, as the node says then
    }
  }
}
