package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.bulk.BatchRunner;
import io.swarmdns.ctl.bulk.BulkReport;
import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.ClusterClient;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.proto.BatchItem;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.TextPiece;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.DurableFiles;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.StagedFile;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Streams zone exports to a writer or to files. Each file is written under a temporary name in the
/// target directory, and renamed when it is complete.
public final class ZoneExporter {
  private ZoneExporter() {}

  /// Returns the remarks about omitted records.
  static List<TextProblem> write(ClusterClient cluster, ExportRequest request, Writer out)
      throws InterruptedException, IOException {
    var remarks = new ArrayList<TextProblem>();
    try (var pieces = cluster.stream(admin -> admin.exportZone(request))) {
      for (TextPiece piece = pieces.next(); piece != null; piece = pieces.next()) {
        out.write(piece.getText());
        remarks.addAll(piece.getRemarksList());
      }
    }
    return remarks;
  }

  /// Returns the remarks about omitted records.
  static List<TextProblem> toFile(ClusterClient cluster, ExportRequest request, Path file)
      throws InterruptedException, IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory)) {
      throw CommandFailure.failed("cannot write " + file + ": its directory does not exist");
    }
    try (var staged = StagedFile.in(directory, DurableFiles.OWNER_ONLY_FILE)) {
      List<TextProblem> remarks;
      try (BufferedWriter out = Files.newBufferedWriter(staged.path())) {
        remarks = write(cluster, request, out);
      }
      staged.replace(file);
      return remarks;
    }
  }

  /// Writes one file per zone. Other files in the directory are left unchanged.
  public static ExitCode toDirectory(
      CommandSession session, List<String> zones, ExportRequest options, Path directory)
      throws InterruptedException, IOException {
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw CommandFailure.failed(directory + " is not a directory");
    }
    DurableFiles.createDirectories(directory);
    var report = new BulkReport(session);
    var written = new ArrayList<Path>();
    try (var staged = StagedFile.in(directory)) {
      BatchRunner.run(
          session,
          "written",
          zones.size(),
          zones.stream().map(zone -> options.toBuilder().setOrigin(zone).build()).iterator(),
          request -> BatchItem.newBuilder().setExportZone(request).build(),
          (request, result) ->
              report.add(
                  request.getOrigin(),
                  () -> {
                    try (var out = Files.newBufferedWriter(staged.path())) {
                      if (result.isEmpty()) {
                        session.warn(write(session.cluster(), request, out), "");
                      } else {
                        for (var piece : result.get().getTextList()) {
                          out.write(piece.getText());
                          session.warn(piece.getRemarksList(), "");
                        }
                      }
                    }
                    var file = directory.resolve(ZoneFileArguments.nameFor(request.getOrigin()));
                    rename(staged.path(), file);
                    written.add(file);
                    return BulkReport.ZoneResult.DONE;
                  }));
    }
    // Two syncs for each zone in turn would take longer than the export itself.
    DurableFiles.syncAll(written);
    DurableFiles.syncDirectory(directory);
    return report.finish("written to " + directory);
  }

  /// Renames the temporary file. A failure is reported for this zone only and does not stop the
  /// export, because the cause can be specific to the zone: a file name that is too long, or a
  /// directory with the same name.
  private static void rename(Path partial, Path file) {
    try {
      DurableFiles.renameWithoutSync(partial, file);
    } catch (IOException e) {
      throw CommandFailure.failed(ExceptionText.of(e));
    }
  }
}
