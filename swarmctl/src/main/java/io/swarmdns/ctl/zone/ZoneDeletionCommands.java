package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.bulk.BulkEdit;
import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.ZoneChangePlan;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DeletedZone;
import io.swarmdns.proto.ZoneEdit;
import io.swarmdns.proto.ZoneInfo;
import io.swarmdns.proto.ZoneRequest;
import io.swarmdns.system.Plural;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `swarmctl zone delete` and `undelete`.
final class ZoneDeletionCommands {
  private ZoneDeletionCommands() {}

  @Command(
      name = "delete",
      aliases = "rm",
      description = "Deletes a zone from all nodes, after confirmation.",
      preprocessor = ZonesOption.ZonePlaceholder.class,
      footer = {
        "",
        "A recently deleted zone can be restored with swarmctl"
            + " zone undelete, unless it was too large to keep.",
        "",
        "Examples:",
        "  swarmctl zone delete example.org",
        "  swarmctl zone delete --zones cancelled.txt",
        "  swarmctl zone delete example.org --if-serial 2026112401 --yes"
      })
  static final class Delete extends SwarmCommand {
    /// The number of deleted zones that a placement group retains.
    private static final int KEPT_MAX = 1_000;

    @Mixin private ZoneArgument zone = new ZoneArgument();
    @Mixin private ZonesOption zonesOption = new ZonesOption();
    @Mixin private EditOptions edit = new EditOptions();
    @Mixin private YesOption yes = new YesOption();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
      if (zonesOption.isGiven()) {
        var deletions =
            zonesOption.zones(session, zone.view()).stream().map(this::deletion).toList();
        if (deletions.size() > KEPT_MAX) {
          session.warn(
              ("only the last %,d deleted zones can be undeleted; the"
                      + " others can only be restored from a backup")
                  .formatted(KEPT_MAX));
        }
        return new BulkEdit(session, edit, yes).run("Delete", deletions);
      }
      if (!yes.given() && !edit.dryRun() && !session.confirmed(question(session), yes)) {
        return ExitCode.FAILED;
      }

      var report = new EditRunner(session, edit, "");
      var code = report.run(new ChangesetCall(deletion(zone.id()), edit.level()));
      if (code == ExitCode.DONE && report.changedNothing()) {
        session.warn(notFoundReason(session));
      }
      return code;
    }

    private Changeset deletion(String origin) {
      return edit.changeset(origin)
          .addZones(ZoneEdit.newBuilder().setOrigin(origin).setRemove(true))
          .build();
    }

    /// Looks up the nonexistent zone and returns the node's error message, which suggests similar
    /// zone names.
    private String notFoundReason(CommandSession session) throws InterruptedException {
      var request = zone.request();
      try {
        session.cluster().call(admin -> admin.getZone(request));
        return ""; // the zone was created in the meantime
      } catch (CommandFailure missing) {
        return String.join("; ", missing.lines());
      }
    }

    private String question(CommandSession session) throws InterruptedException {
      var request = zone.request();
      ZoneInfo info = session.cluster().call(admin -> admin.getZone(request));
      var plan = new ChangesetCall(deletion(zone.id()), edit.level()).printEffects(session);
      var records =
          plan.map(ZoneChangePlan::deletedRecords)
              .orElseGet(() ->
                  Plural.of(info.getRecords(), "record")
                      + (info.getIsSigned() ? " including DNSSEC" : ""));
      return "Delete %s with %s, serial %d?"
          .formatted(zone.id(), records, Integer.toUnsignedLong(info.getSerial()));
    }
  }

  @Command(
      name = "undelete",
      description = "Restores a deleted zone with its last content and the next serial.",
      footer = {
        "",
        "The zone returns to its former placement group and keeps its history. Deleted"
            + " zones are kept for up to 30 days; swarmctl zone list --deleted shows which"
            + " ones can be restored. For other zones, use swarmctl backup restore.",
        "",
        "Examples:",
        "  swarmctl zone list --deleted",
        "  swarmctl zone undelete example.org"
      })
  static final class Undelete extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();
    @Mixin private EditOptions edit = new EditOptions();

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var deleted = DeletedZoneLookup.find(session, zone.id());
      deleted.ifPresent(this::check);
      int group = deleted.isPresent() ? deleted.get().getGroup() : groupOfZone(session, zone.id());
      var changeset =
          edit.changeset(zone.id())
              .clearPreconditions()
              .addZones(
                  ZoneEdit.newBuilder().setOrigin(zone.id()).setUndelete(true).setGroup(group))
              .build();
      return edit.dryRun() && deleted.isPresent()
          ? preview(session, new ChangesetCall(changeset, edit.level()), deleted.get())
          : EditRunner.run(session, edit, changeset);
    }

    /// Omits the diff, which would list the whole zone.
    private ExitCode preview(CommandSession session, ChangesetCall call, DeletedZone deleted)
        throws InterruptedException {
      var plan = call.plan(session.withoutText());
      plan.throwIfRefused();
      session.print(
          "%s would be restored with its content at serial %d"
              .formatted(zone.id(), Integer.toUnsignedLong(deleted.getSerial())));
      ZoneChangePlan.printEffects(session, plan.summary());
      return plan.exitCode();
    }

    private void check(DeletedZone deleted) {
      var serial = edit.ifSerial();
      if (serial != null && serial != deleted.getSerial()) {
        throw CommandFailure.refused(
            "%s was deleted at serial %d, not %d"
                .formatted(
                    zone.id(),
                    Integer.toUnsignedLong(deleted.getSerial()),
                    Integer.toUnsignedLong(serial)));
      }
    }

    /// Returns the placement group of the existing zone with this name, or 0 if there is no such
    /// zone. The zone can already exist because another client recreated it, or because an earlier
    /// attempt of this undelete request succeeded. The request is sent to that group, because only
    /// that group can report the correct outcome.
    private static int groupOfZone(CommandSession session, String origin)
        throws InterruptedException {
      var request = ZoneRequest.newBuilder().setOrigin(origin).build();
      try {
        return session.cluster().call(admin -> admin.getZone(request)).getGroup();
      } catch (CommandFailure e) {
        e.rethrowUnless(ExitCode.REFUSED);
        return 0; // neither the zone nor a deleted copy exists; the node will report that
      }
    }
  }
}
