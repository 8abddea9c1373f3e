package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.bulk.ZonesOption;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.command.SerialConverter;
import io.swarmdns.ctl.command.SwarmCommand;
import io.swarmdns.ctl.command.ZoneArgument;
import io.swarmdns.ctl.edit.ExportedRecord;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.steer.SteeringFiles;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.TextPiece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "export",
    description = "Exports a zone in zone file format, with the records in canonical order.",
    preprocessor = ZonesOption.ZonePlaceholder.class,
    footer = {
      "",
      "An output file is written atomically: it appears only when it is complete. To export all zones and settings, use swarmctl export.",
      "",
      "Examples:",
      "  swarmctl zone export example.org > example.org.zone",
      "  swarmctl zone export example.org --serial 2026112401 --file old.zone"
    })
final class ZoneExportCommand extends SwarmCommand {
  @Mixin private ZoneArgument zone = new ZoneArgument();
  @Mixin private ZonesOption zonesOption = new ZonesOption();

  @Option(
      names = "--serial",
      paramLabel = "SERIAL",
      converter = SerialConverter.class,
      description =
          "Export the version with this serial from the zone's"
              + " history. Default: the current version.")
  private @Nullable Integer serial;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Output file. Default: standard output.")
  private @Nullable Path file;

  @Option(
      names = "--all",
      paramLabel = "DIR",
      description =
          "Export all zones of one view, or the zones selected with --zones, to"
              + " files DIR/NAME.zone or DIR/NAME..VIEW.zone, which swarmctl apply can read. Pools and"
              + " steering policies are written to DIR/steering.yaml. For the whole cluster, prefer swarmctl export.")
  private @Nullable Path directory;

  @Option(
      names = "--differences",
      description =
          "Export only the overrides of an overlay, for version control. With --all, other zones are complete.")
  private boolean differences;

  @Option(
      names = "--without-updates",
      description =
          "Omit the records that dynamic updates have written, such as DHCP leases. An import keeps them in the zone.")
  private boolean withoutUpdates;

  @Override
  protected void checkArguments() {
    if (directory == null && zonesOption.isGiven()) {
      throw CommandFailure.usage("--zones requires an output directory: add --all DIR");
    }
    if (directory != null && (file != null || serial != null)) {
      throw CommandFailure.usage("--file and --serial cannot be used with --all");
    }
  }

  @Override
  protected ExitCode run(CommandSession session) throws InterruptedException, IOException {
    var request =
        ExportRequest.newBuilder().setDifferences(differences).setWithoutUpdates(withoutUpdates);
    if (directory != null) {
      var written = directory;
      var zones = zonesOption.zones(session, zone.view());
      var outcome = ZoneExporter.toDirectory(session, zones, request.build(), directory);
      if (outcome != ExitCode.UNREACHABLE) {
        // The directory may also have zones from the export of another view.
        SteeringFiles.export(
            session, id -> Files.exists(written.resolve(ZoneFileArguments.nameFor(id))), directory);
      }
      return outcome;
    }
    if (differences
        && !session.cluster().call(admin -> admin.getZone(zone.request())).getOverlay()) {
      throw CommandFailure.refused(
          "--differences needs an overlay, but "
              + zone.id()
              + " is not one; see swarmctl zone list");
    }
    request.setOrigin(zone.id());
    if (serial != null) {
      request.setSerial(serial);
    }
    if (file != null) {
      session.warn(ZoneExporter.toFile(session.cluster(), request.build(), file), "");
      session.done(zone.id() + " written to " + file);
    } else if (session.isJson()) {
      asJson(session, request.build());
    } else {
      session.warn(
          ZoneExporter.write(session.cluster(), request.build(), session.terminal().out()), "");
    }
    return ExitCode.DONE;
  }

  /// Writes the zone both as zone file lines and as structured records. The zone is fetched twice,
  /// so that memory use does not depend on its size.
  private void asJson(CommandSession session, ExportRequest request) throws InterruptedException {
    var json = session.json();
    var again = request.toBuilder();
    try (var pieces = session.cluster().stream(admin -> admin.exportZone(request))) {
      TextPiece piece = pieces.next(); // a failure here occurs before any output is written
      json.object().field("origin", zone.id()).array("lines");
      for (boolean isFirst = true; piece != null; piece = pieces.next(), isFirst = false) {
        if (isFirst && !withoutUpdates) {
          serial(piece.getText()).ifPresent(again::setSerial);
        }
        piece.getText().lines().forEach(json::value);
        session.warn(piece.getRemarksList(), "");
      }
      json.endArray();
    }
    json.array("records");
    ExportedRecord.forEach(
        session, again.build(), record -> ExportedRecord.COLUMNS.object(json, record));
    json.endArray().endObject().end();
  }

  /// Returns the serial of the SOA record, which is the first record of an export.
  private static OptionalInt serial(String text) {
    return text.lines()
        .flatMap(line -> ExportedRecord.of(line).stream())
        .filter(record -> record.type().equals("SOA"))
        .mapToInt(record -> Integer.parseUnsignedInt(record.data().split(" ", -1)[2]))
        .findFirst();
  }
}
