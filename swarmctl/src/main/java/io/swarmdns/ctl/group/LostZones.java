package io.swarmdns.ctl.group;

import io.swarmdns.ctl.bulk.BulkReport;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.edit.EditOptions;
import io.swarmdns.ctl.edit.EditRunner;
import io.swarmdns.ctl.edit.SubmissionResult;
import io.swarmdns.ctl.edit.ZoneFileUpload;
import io.swarmdns.ctl.edit.ZoneImportCall;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.system.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The downloaded zones of a lost placement group. Each file remains until its zone is imported.
///
/// @param directory holds the list of the zones, and a file for each position in that list
record LostZones(CommandSession session, int group, Path directory) {
  private static final String SOURCE = "the backup";

  /// @param zones in ascending order, so that a base zone precedes its overlays
  void list(List<String> zones) throws IOException {
    Files.write(index(), zones);
  }

  private Path index() {
    return directory.resolve("zones-of-group-" + group);
  }

  Path stream(int position) {
    return directory.resolve(position + ".stream");
  }

  /// Earlier releases saved zone files.
  private Path text(int position) {
    return directory.resolve(position + ".zone");
  }

  String resumeCommand() {
    return ShellCommand.of("swarmctl group recover", group, "--resume", directory).toString();
  }

  /// Imports the remaining zones, and deletes the directory if all imports succeed.
  ExitCode restore() throws InterruptedException, IOException {
    var report = new BulkReport(session);
    var zones = Files.readAllLines(index());
    boolean isComplete = true;
    for (int i = 0; i < zones.size(); i++) {
      var zone = zones.get(i);
      var file = Files.exists(stream(i)) ? stream(i) : text(i);
      if (Files.exists(file)) {
        report.add(zone, () -> importZone(zone, file));
        isComplete &= !Files.exists(file);
      }
    }
    if (isComplete) {
      Files.delete(index());
      Files.delete(directory);
    }
    return report.finish("restored");
  }

  private BulkReport.ZoneResult importZone(String zone, Path file)
      throws InterruptedException, IOException {
    var options = new EditOptions();
    boolean isStream = file.toString().endsWith(".stream");
    var header =
        options
            .header(zone, SOURCE)
            .setZoneStream(isStream)
            .setLost(isStream)
            .setRestoreKeys(true)
            .setGroup(group)
            .setComment("restored from a backup");
    var call = new ZoneImportCall(header.build(), ZoneFileUpload.of(file, SOURCE));
    var runner = new EditRunner(session, options, SOURCE);
    var outcome = runner.submit(call);
    if (!(outcome instanceof SubmissionResult.Done)) {
      var _ = runner.report(outcome, call.requestId());
      throw CommandFailure.failed("was not imported; retry with: " + resumeCommand());
    }
    Files.delete(file);
    return BulkReport.ZoneResult.DONE;
  }

  void delete() throws IOException {
    try (var files = Files.list(directory)) {
      for (var file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(directory);
  }
}
