package io.swarmdns.ctl.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ViewOption;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.PlacementOption;
import io.swarmdns.ctl.edit.TimedChangeReader;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.steer.SteeringFiles;
import io.swarmdns.ctl.typed.InstantConverter;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.ctl.zone.DeletedZoneLookup;
import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.ImportHeader;
import io.swarmdns.proto.OpenedKey;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The commands that decrypt the cluster's backups with `--key`: `show` and `restore`.
final class BackupRestoreCommands {
  private BackupRestoreCommands() {}

  /// `swarmctl backup show`: downloads the encrypted backups and decrypts them locally.
  @Command(
      name = "show",
      description = "Lists the zones in the newest backup of each placement group.",
      footer = {
        "",
        "Changes made after a backup are stored in the"
            + " journal, which this command does not read.",
        "",
        "Examples:",
        "  swarmctl backup show --key alice.key",
        "  swarmctl backup show --key alice.key --until 2026-01-31T12:00:00Z"
      })
  static final class Show extends SwarmCommand {
    private static final String ZONE = "zone ";

    private static final Columns<BackedUpZone> COLUMNS =
        Columns.<BackedUpZone>none()
            .with("ZONE", "zone", saved -> saved.stream().getName().substring(ZONE.length()))
            .with("BYTES", "bytes", saved -> saved.stream().getSize())
            .with("GROUP", "group", saved -> saved.point().getGroup())
            .with("SAVED", "saved", saved -> Cells.time(saved.point().getTimeMillis()));

    @Mixin private final BackupKeyOption key = new BackupKeyOption();

    @Option(
        names = "--until",
        paramLabel = "TIME",
        converter = InstantConverter.Inclusive.class,
        description = {
          "Use the newest backups created at or before this time.",
          "Examples: 2026-01-31T12:00:00Z, 15:06 (local time)"
        })
    private @Nullable Instant until;

    /// A zone in a backup.
    private record BackedUpZone(BackupPoint point, ArchivedStream stream) {}

    @Override
    protected ExitCode run(CommandSession session) throws IOException {
      var vault = new AdminApiVault(session.cluster());
      var identity = vault.identity(key, session.context());
      var refused = new ArrayList<String>();
      var newest = new TreeMap<Integer, BackupPoint>();
      for (var history : GroupHistory.read(vault, identity.signer(), List.of(), refused).values()) {
        history.warnings().forEach(session::warn);
        history.pointsUntil(until == null ? Long.MAX_VALUE : until.toEpochMilli()).stream()
            .findFirst()
            .ifPresent(point -> newest.put(history.group(), point));
      }
      var listing = session.listing(COLUMNS, "zones", "no zones");
      var keys = EpochKeys.of(vault, identity);
      for (var point : newest.values()) {
        try (var archive = Points.open(vault, point, keys)) {
          archive.streams().stream()
              .filter(stream -> stream.getName().startsWith(ZONE))
              .forEach(stream -> listing.add(new BackedUpZone(point, stream)));
        }
      }
      listing.end();
      if (!refused.isEmpty()) {
        throw CommandFailure.failed(
            "some backups failed verification and were skipped: " + String.join("; ", refused));
      }
      return ExitCode.DONE;
    }
  }

  /// `swarmctl backup restore`: restores one zone. The recipient's private key stays on this
  /// machine. The node receives only the epoch keys, which encrypt backup objects, that it needs
  /// for this restore.
  @Command(
      name = "restore",
      description = "Restores one zone from the backups, after a preview and confirmation.",
      footer = {
        "",
        "A restore reverts the whole zone, including its timed changes. To revert one change,"
            + " such as the deletion of a record, and keep the later changes, use swarmctl zone undo.",
        "",
        "The restored zone gets a serial higher than any it had before, and its"
            + " history continues, even if the zone was deleted within the last 30"
            + " days. If the zone changes before you confirm, the restore is"
            + " rejected. To restore a whole cluster, use swarmdnsd restore.",
        "",
        "Examples:",
        "  swarmctl backup restore --zone example.org --key alice.key",
        "  swarmctl backup restore --zone example.org --key alice.key --until 2026-01-31T12:00:00Z",
        "  swarmctl backup restore --zone example.org --as restored.example.org --key alice.key"
      })
  static final class Restore extends SwarmCommand {

    @Mixin private EditOptions edit = new EditOptions();
    @Mixin private PlacementOption placement = new PlacementOption();
    @Mixin private final BranchOption branches = new BranchOption();
    @Mixin private YesOption yes = new YesOption();

    @Option(
        names = "--zone",
        required = true,
        paramLabel = "ZONE",
        description = "Zone to restore.")
    private String zone = "";

    @Mixin private ViewOption view = new ViewOption();

    @Option(
        names = "--as",
        paramLabel = "NAME",
        description =
            "Restore under this zone name and leave the original zone unchanged. Owner"
                + " names, and names in record data, below the old zone name are rewritten."
                + " DNSSEC records are omitted, so sign the new zone if needed. The new zone"
                + " is in the same view, unless you write NAME..VIEW.")
    private @Nullable String as;

    @Mixin private final BackupKeyOption key = new BackupKeyOption();

    @Option(
        names = "--until",
        paramLabel = "TIME",
        converter = InstantConverter.Inclusive.class,
        description =
            "Restore the state at this time, such as"
                + " 2026-01-31T12:00:00Z, 2h (ago) or 15:06 (the most recent such local time). Default: the latest saved state.")
    private @Nullable Instant until;

    @Override
    protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
      Path text = Files.createTempFile("swarmctl", ".zone"); // readable only by its owner
      try {
        var origin = view.zone(zone);
        var downloader = new BackupZoneDownloader(session, key, origin, until, branches);
        var steering = downloader.download(restoredName(), text);
        var header = edit.header(restoredName(), "the backup").setZoneStream(true);
        return restore(session, header, ZoneFileUpload.of(text, "the backup"), steering);
      } finally {
        Files.deleteIfExists(text);
      }
    }

    private String restoredName() {
      String id = ZoneOrigins.id(as == null ? zone : as);
      return ZoneOrigins.view(id).isEmpty()
          ? ZoneOrigins.inView(id, ZoneOrigins.view(view.zone(zone)))
          : id;
    }

    /// Decrypts the key of a backup epoch. A node needs this key to read the backup objects that
    /// were written during the epoch.
    static OpenedKey openEpochKey(EpochKeys keys, ByteString epoch) throws IOException {
      return OpenedKey.newBuilder().setEpoch(epoch).setKey(keys.open(epoch).key()).build();
    }

    private ExitCode restore(
        CommandSession session,
        ImportHeader.Builder header,
        ZoneFileUpload text,
        SteeringFiles steering)
        throws InterruptedException {

      header.setRestoreKeys(restoredName().equals(view.zone(zone)));
      // Restore a deleted zone into the placement group that holds the zone's history. In another
      // group, the zone would start with an empty history.
      DeletedZoneLookup.find(session, restoredName())
          .ifPresent(left -> header.setGroup(left.getGroup()));
      placement.applyTo(header);
      steering.addTo(header);
      if (header.getComment().isEmpty()) {
        header.setComment(
            "out of a backup"
                + (as == null ? "" : " of " + view.zone(zone))
                + (until == null ? "" : ", as of " + until));
      }
      if (until != null) {
        session.note("restoring the state of " + Columns.text(until));
      }
      var plan = ZoneFilePlan.request(session, header.build(), text);
      plan.plan().printRefusal(session, text.name());
      if (plan.plan().refused() != null) {
        throw new CommandFailure(ExitCode.REFUSED, "nothing was changed");
      }
      boolean changesNothing = plan.plan().changesNothing() && steering.changes().isEmpty();
      // An earlier state can differ in ways that the diff does not show, such as privacy.
      boolean equalsLatest =
          until == null
              && as == null
              && (plan.plan().changesNothing() || plan.plan().isSerialOnly())
              && steering.changes().isEmpty();
      if (equalsLatest) {
        session.note(
            "nothing differs: the latest backup already has the zone's current records;"
                + " to restore an earlier state, add --until, such as --until 2h"
                + (yes.given() && !changesNothing
                    ? ". With --yes, only the serial is raised"
                    : ""));
      } else if (!changesNothing && !plan.plan().summary().getZoneIsNew()) {
        explainReplacement(session);
      }
      // With --yes, the serial is still raised, because scripts parse the outcome of the commit.
      if (edit.dryRun() || changesNothing || (equalsLatest && !yes.given())) {
        session.printJson(json -> {
          plan.plan().fields(json);
          steering.fields(json);
        });
        return plan.plan().exitCode();
      }
      if (!session.confirmed("Restore?", yes)) {
        return ExitCode.FAILED;
      }
      steering.commit(session);
      return new EditRunner(session, edit, text.name()).afterConfirmation().run(plan.toImport());
    }

    private void explainReplacement(CommandSession session) throws InterruptedException {
      var timed = new TimedChangeReader(session).affecting(restoredName(), _ -> true);
      if (!timed.isEmpty()) {
        session.note(
            "the zone has %s; the restore cancels those that are newer than the backup; see %s"
                .formatted(
                    Plural.of(timed.size(), "scheduled or temporary change"),
                    ShellCommand.of("swarmctl change list", restoredName())));
      }
      session.note(
          "a restore reverts the whole zone; to revert one change and keep the later ones, find its serial with "
              + ShellCommand.of("swarmctl zone history", restoredName())
              + ", and run "
              + ShellCommand.of("swarmctl zone undo", restoredName(), "SERIAL"));
    }
  }
}
