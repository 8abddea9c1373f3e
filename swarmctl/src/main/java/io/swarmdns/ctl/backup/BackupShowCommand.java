package io.swarmdns.ctl.backup;

import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.Points;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.InstantConverter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.SwarmctlVersion;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.proto.ArchivedStream;
import io.swarmdns.proto.BackupPoint;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `swarmctl backup show`: the backup is opened here, the swarm gives it as it is stored.
@Command(
    name = "show",
    description = "Shows the zones that are in the newest backup of each placement group.",
    mixinStandardHelpOptions = true,
    versionProvider = SwarmctlVersion.class,
    footer = {
      "",
      "What was edited since is in the journal, which this does not look into.",
      "",
      "Examples:",
      "  swarmctl backup show --key alice.key",
      "  swarmctl backup show --key alice.key --until 2026-01-31T12:00:00Z"
    })
final class BackupShowCommand extends SwarmCommand {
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
      converter = InstantConverter.class,
      description = "The newest that are as old as this, such as 2026-01-31T12:00:00Z.")
  private @Nullable Instant until;

  /// A zone in a backup.
  private record BackedUpZone(BackupPoint point, ArchivedStream stream) {}

  @Override
  protected ExitCode run(CommandSession session) throws IOException {
    var vault = new AdminApiVault(session.cluster());
    var identity = vault.identity(key, session.context());
    var refused = new ArrayList<String>();
    var newest = new TreeMap<Integer, BackupPoint>();
    for (var point : Points.signedBy(identity.signer(), vault, refused)) { // they come in order
      if (until == null || point.getTimeMillis() <= until.toEpochMilli()) {
        newest.put(point.getGroup(), point);
      }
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
      throw CommandFailure.failed("not believed: " + String.join("; ", refused));
    }
    return ExitCode.DONE;
  }
}
