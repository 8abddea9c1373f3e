package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.RecordFilter;
import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ChangesetCall;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.RequestId;
import io.swarmdns.ctl.edit.ZoneChangePlan;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.Changeset;
import io.swarmdns.proto.DeletedZone;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.HistoryReply;
import io.swarmdns.proto.HistoryRequest;
import io.swarmdns.proto.Precondition;
import io.swarmdns.proto.ZoneEdit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `swarmctl zone history`, `diff`, `undo` and `rollback`.
final class ZoneHistoryCommands {
  private ZoneHistoryCommands() {}

  /// Makes the node reject the edit if the last change is no longer the previewed one.
  private static void bindToPreview(Changeset.Builder changeset, ZoneChangePlan preview) {
    if (preview.summary().hasReverted()) {
      changeset.getZonesBuilder(0).setChangeId(preview.summary().getReverted().getRequestId());
    }
  }

  /// Commits a change whose preview has been printed, if the user confirms it.
  private static ExitCode confirmAndRun(
      CommandSession session, String question, EditOptions edit, Changeset changeset)
      throws InterruptedException {
    if (!session.confirmed(question, new YesOption())) {
      return ExitCode.FAILED;
    }
    return new EditRunner(session, edit, "")
        .afterConfirmation()
        .run(new ChangesetCall(changeset, edit.level()));
  }

  @Command(
      name = "history",
      description = "Shows who changed a zone, when and why, newest change first.",
      footer = {
        "",
        "With OWNER and TYPE, only changes to those records are listed."
            + " The history of a deleted zone is also available."
            + " On a terminal, ACTION shows the records of small changes.",
        "",
        "Examples:",
        "  swarmctl zone history example.org",
        "  swarmctl zone history example.org www A",
        "  swarmctl zone history example.org --limit 5 -o json"
      })
  static final class History extends SwarmCommand {
    private static final int LIMIT = 100;
    private static final int PAGE_MAX = 1000;

    @Mixin private RecordFilter filter = new RecordFilter();

    @Option(
        names = {"-n", "--limit"},
        paramLabel = "N",
        defaultValue = "" + LIMIT,
        description = "Maximum number of entries. Default: ${DEFAULT-VALUE}.")
    private int limit = LIMIT;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var summaries = new HistorySummaries();
      var listing = session.listing(HistoryColumns.of(summaries), "history", "no history");
      int left = Math.max(1, limit);
      int before = 0;
      boolean more = true;
      var request =
          HistoryRequest.newBuilder()
              .setOrigin(filter.zone())
              .setOwner(filter.owner(session))
              .setType(filter.type());
      while (more && left > 0) {
        request.setBeforeSerial(before).setPageSize(Math.min(left, PAGE_MAX));
        HistoryReply page = page(session, request);
        for (HistoryEntry entry : page.getEntriesList()) {
          if (left-- > 0) {
            if (session.isForPerson()) {
              summaries.read(session, filter.zone(), entry);
            }
            listing.add(entry);
          }
        }
        more = page.getMore() && page.getEntriesCount() > 0;
        if (more) {
          before = page.getEntries(page.getEntriesCount() - 1).getSerial();
        }
      }
      listing.end();
      session.warn(summaries.warning());
      return ExitCode.DONE;
    }

    private HistoryReply page(CommandSession session, HistoryRequest.Builder request)
        throws InterruptedException {
      try {
        return session.cluster().call(admin -> admin.getHistory(request.build()));
      } catch (CommandFailure e) {
        if (e.exitCode() != ExitCode.REFUSED || request.hasGroup()) {
          throw e;
        }
        request.setGroup(groupOfDeleted(session).orElseThrow(() -> e));
        return page(session, request);
      }
    }

    /// Returns the placement group that held the zone when the zone was deleted. That group stores
    /// the zone's history, and can differ from the group that the node searches by default.
    private Optional<Integer> groupOfDeleted(CommandSession session) throws InterruptedException {
      try {
        return DeletedZoneLookup.find(session, filter.zone()).map(DeletedZone::getGroup);
      } catch (CommandFailure _) {
        return Optional.empty(); // The caller may not list deleted zones.
      }
    }
  }

  @Command(
      name = "diff",
      description = "Shows the differences between two versions of a zone, identified by serial.",
      footer = {
        "",
        "An overlay zone without FROM is compared with its base zone, and conflicts are listed.",
        "",
        "Examples:",
        "  swarmctl zone diff example.org                        # the last change",
        "  swarmctl zone diff example.org 2026112401             # changes since this serial",
        "  swarmctl zone diff example.org 2026112401 2026112403  # changes between two serials",
        "  swarmctl zone diff example.org --view office          # an overlay's differences",
        "  swarmctl zone import example.org FILE --dry-run       # differences from a file"
      })
  static final class Diff extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "FROM",
        defaultValue = "0",
        converter = SerialConverter.class,
        description = "Serial of the old version. Default: the version before TO.")
    private int from;

    @Parameters(
        index = "2",
        arity = "0..1",
        paramLabel = "TO",
        defaultValue = "0",
        converter = SerialConverter.class,
        description = "Serial of the new version. Default: the current version.")
    private int to;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var request =
          DiffRequest.newBuilder()
              .setOrigin(zone.id())
              .setPreferBase(from == 0 && to == 0)
              .setFromSerial(from)
              .setToSerial(to)
              .build();
      var plan =
          ZoneChangePlan.show(session, session.cluster().stream(admin -> admin.getDiff(request)));
      plan.throwIfRefused();
      session.printJson(plan::fields);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "undo",
      description = "Reverts one change of a zone, and keeps the later changes.",
      footer = {
        "",
        "The command previews the result and prompts for confirmation. It is rejected if a later change has modified the same RRsets.",
        "Without SERIAL, it is also rejected if the last change is a dynamic update or changed no records.",
        "",
        "Examples:",
        "  swarmctl zone undo example.org              # the last change",
        "  swarmctl zone undo example.org 2026112402   # the change that produced this serial"
      })
  static final class Undo extends SwarmCommand {
    @Mixin private ZoneArgument zone = new ZoneArgument();
    @Mixin private EditOptions edit = new EditOptions();
    @Mixin private YesOption yes = new YesOption();

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "SERIAL",
        converter = SerialConverter.class,
        description =
            "Serial that the change produced; see swarmctl zone history. Default: the last change, ignoring the cluster's own changes.")
    private @Nullable Integer serial;

    @Option(
        names = "--change",
        paramLabel = "ID",
        converter = EditOptions.RequestIdConverter.class,
        description =
            "Request ID of the change. Required if a change of privacy has the same serial.")
    private @Nullable RequestId change;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var undo = ZoneEdit.newBuilder().setOrigin(zone.id());
      if (change != null) {
        undo.setChangeId(change.bytes());
      }
      var changeset =
          edit.changeset(zone.id())
              .addZones(serial == null ? undo.setUndoLast(true) : undo.setUndo(serial));
      if (!yes.given() && !edit.dryRun()) {
        var plan = new ChangesetCall(changeset.build(), edit.level()).plan(session);
        plan.throwIfRefused();
        bindToPreview(changeset, plan);
        return confirmAndRun(session, "Undo?", edit, changeset.build());
      }
      return EditRunner.run(session, edit, changeset.build());
    }
  }

  @Command(
      name = "rollback",
      description = "Restores an earlier version of a zone, and discards all changes since then.",
      footer = {
        "",
        "The command previews the changes and prompts for confirmation. If the"
            + " zone changes before you confirm, the rollback is rejected. A"
            + " rollback is itself a change, so the zone gets a new serial.",
        "",
        "Examples:",
        "  swarmctl zone rollback example.org              # undo the last change",
        "  swarmctl zone rollback example.org 2026112401   # restore this version"
      })
  static final class Rollback extends SwarmCommand {

    @Mixin private ZoneArgument zone = new ZoneArgument();
    @Mixin private EditOptions edit = new EditOptions();
    @Mixin private YesOption yes = new YesOption();

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "SERIAL",
        converter = SerialConverter.class,
        description =
            "Serial of the version to restore; see swarmctl zone"
                + " history. Default: the version before the last change, ignoring the cluster's own changes.")
    private @Nullable Integer serial;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException {
      var changeset = edit.changeset(zone.id());
      var rollBack = ZoneEdit.newBuilder().setOrigin(zone.id());
      changeset.addZones(
          serial == null ? rollBack.setRollBackLast(true) : rollBack.setRollBackTo(serial));
      if (!yes.given() && !edit.dryRun()) {
        if (serial != null) {
          var request = zone.request();
          expect(session.cluster().call(admin -> admin.getZone(request)).getSerial(), changeset);
        }
        var plan = new ChangesetCall(changeset.build(), edit.level()).plan(session);
        plan.throwIfRefused();
        bindToPreview(changeset, plan);
        return confirmAndRun(session, "Roll back?", edit, changeset.build());
      }
      return EditRunner.run(session, edit, changeset.build());
    }

    /// Adds a precondition on the serial, so that the rollback undoes only the changes that the
    /// user has seen.
    private void expect(int now, Changeset.Builder changeset) {
      changeset.addPreconditions(Precondition.newBuilder().setOrigin(zone.id()).setSerialIs(now));
    }
  }

  /// The columns that display a zone's history.
  private static final class HistoryColumns {
    static Columns<HistoryEntry> of(HistorySummaries summaries) {
      return Columns.<HistoryEntry>none()
          .with("SERIAL", "serial", entry -> Integer.toUnsignedLong(entry.getSerial()))
          .with(
              "PREVIOUS",
              "serial_before",
              entry -> entry.getCreated() ? null : Integer.toUnsignedLong(entry.getSerialBefore()))
          .with("TIME", "time", entry -> Cells.time(entry.getTimeMillis()))
          .with("AUTHOR", "author", HistoryEntry::getAuthor)
          .withText("RRSETS", HistoryColumns::rrsets)
          .withJson("rrsets_changed", HistoryEntry::getRrsetsChanged)
          .with("ACTION", "what", entry -> summaries.of(entry).orElseGet(() -> action(entry)))
          .with("COMMENT", "comment", entry -> Cells.orNull(entry.getComment()))
          .withDetail("REQUEST ID", "request_id", entry -> Cells.hex(entry.getRequestId()))
          .withOptional("PREVIOUS", "RRSETS");
    }

    private HistoryColumns() {}

    /// Omits the serial and the signer's records. Entries from older releases have only the total.
    private static int rrsets(HistoryEntry entry) {
      return entry.hasRrsetsAuthored() ? entry.getRrsetsAuthored() : entry.getRrsetsChanged();
    }

    private static String action(HistoryEntry entry) {
      if (entry.getDeleted()) {
        return "deleted";
      }
      if (entry.getCreated()) {
        return "created";
      }
      return entry.getWholeZone() ? "replaced" : "edited";
    }
  }
}
