package io.swarmdns.ctl.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.InstantConverter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.command.YesOption;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.PlacementOption;
import io.swarmdns.ctl.edit.ZoneFilePlan;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.typed.ZoneOrigins;
import io.swarmdns.ctl.zone.DeletedZoneLookup;
import io.swarmdns.proto.OpenedKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl backup restore`: the identity stays here, the asked node gets the keys of the epochs
/// that it has to open.
@Command(
    name = "restore",
    description = "Brings a zone back out of the backups: shows the changes, asks, commits.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "The zone gets a serial above all that it has had, and its history goes on, also where it was",
      "deleted within the last 30 days. When somebody else changes it before the answer, nothing is",
      "done. For all zones of a swarm that is lost there is swarmdnsd restore.",
      "",
      "Examples:",
      "  swarmctl backup restore --zone example.org --key alice.key",
      "  swarmctl backup restore --zone example.org --key alice.key --until 2026-01-31T12:00:00Z",
      "  swarmctl backup restore --zone example.org --as old.example.org --key alice.key"
    })
final class BackupRestoreCommand extends SwarmCommand {

  @Mixin private EditOptions edit = new EditOptions();
  @Mixin private PlacementOption placement = new PlacementOption();
  @Mixin private YesOption yes = new YesOption();

  @Option(names = "--zone", required = true, paramLabel = "ZONE", description = "The zone's name.")
  private String zone = "";

  @Option(
      names = "--as",
      paramLabel = "NAME",
      description =
          "Leaves the zone alone, and restores into one of this name: what names in it or in its "
              + "data lay below the old name lies below this one then. Without DNSSEC: sign it anew.")
  private @Nullable String as;

  @Mixin private final BackupKeyOption key = new BackupKeyOption();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      converter = InstantConverter.class,
      description = "As it was then, such as 2026-01-31T12:00:00Z. Default: as it was last.")
  private @Nullable Instant until;

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    Path text = Files.createTempFile("swarmctl", ".zone"); // for its owner alone
    try {
      var origin = ZoneOrigins.absolute(zone);
      new BackupZoneDownloader(session, key, origin, until).download(origin, restoredName(), text);
      return restore(session, ZoneFileUpload.of(text, "the backup"));
    } finally {
      Files.deleteIfExists(text);
    }
  }

  private String restoredName() {
    return ZoneOrigins.absolute(as == null ? zone : as);
  }

  /// What a node needs to read what was sealed in an epoch.
  static OpenedKey openEpochKey(EpochKeys keys, ByteString epoch) throws IOException {
    return OpenedKey.newBuilder().setEpoch(epoch).setKey(keys.open(epoch).key()).build();
  }

  private ExitCode restore(CommandSession session, ZoneFileUpload text)
      throws InterruptedException {
    var header = edit.header(restoredName(), text.name());
    // Where its history is: another group would begin a new one.
    DeletedZoneLookup.find(session, restoredName())
        .ifPresent(left -> header.setGroup(left.getGroup()));
    placement.applyTo(header);
    if (header.getComment().isEmpty()) {
      header.setComment(
          "out of a backup"
              + (as == null ? "" : " of " + ZoneOrigins.absolute(zone))
              + (until == null ? "" : ", as of " + until));
    }
    var plan = ZoneFilePlan.request(session, header.build(), text);
    plan.plan().printRefusal(session, text.name());
    if (plan.plan().refused() != null) {
      throw new CommandFailure(ExitCode.REFUSED, "nothing was changed");
    }
    if (edit.dryRun() || plan.plan().changesNothing()) {
      if (session.isJson()) {
        var json = session.json().object();
        plan.plan().fields(json);
        json.endObject().end();
      }
      return ExitCode.DONE;
    }
    return session.confirmed("Restore?", yes)
        ? new EditRunner(session, edit, text.name()).run(plan.toImport())
        : ExitCode.FAILED;
  }
}
