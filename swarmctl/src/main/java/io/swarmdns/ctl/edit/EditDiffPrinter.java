package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.Backoff;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.Committed;
import io.swarmdns.proto.DiffRequest;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.ZoneSerial;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Prints the diff of a committed edit to standard error, followed by the command that undoes the
/// edit.
public record EditDiffPrinter(CommandSession session) {
  /// The limit on printed diff lines. `zone diff` shows the rest.
  private static final int LINES_MAX = 20;

  /// The maximum number of attempts to fetch a diff. Retries are needed because the contacted node
  /// can apply the edit slightly later than the leader.
  private static final Duration WAIT_MAX = Duration.ofMillis(500);

  /// Prints the diff of each zone. A diff that cannot be fetched is skipped, because the edit
  /// itself succeeded.
  void print(Committed committed) throws InterruptedException {
    fetch(committed, this::show);
  }

  /// Prints only the undo commands, for an edit whose preview has shown the diff. The preview's
  /// serial is unsuitable, because another edit may have followed the preview.
  public void printUndo(Committed committed) throws InterruptedException {
    fetch(
        committed,
        (origin, summary, lines) -> {
          if (!lines.isEmpty()) {
            showUndo(origin, summary);
          }
        });
  }

  private interface Output {
    void show(String origin, PlanSummary summary, List<String> lines);
  }

  private void fetch(Committed committed, Output output) throws InterruptedException {
    if (committed.getRepeated()) {
      return;
    }
    for (ZoneSerial zone : committed.getZonesList()) {
      if (!zone.getRemoved()) {
        var _ =
            new Backoff(WAIT_MAX)
                .await(() -> tryPrint(committed, zone, output), isPrinted -> isPrinted);
      }
    }
    session.terminal().err().flush();
  }

  private boolean tryPrint(Committed committed, ZoneSerial zone, Output output)
      throws InterruptedException {
    var request =
        DiffRequest.newBuilder()
            .setOrigin(zone.getOrigin())
            .setToSerial(zone.getSerial())
            .setWithoutWarnings(committed.getReportsWarnings())
            .build();
    var summary = PlanSummary.getDefaultInstance();
    var lines = new ArrayList<String>();
    try (var pieces = session.cluster().stream(admin -> admin.getDiff(request))) {
      for (PlanPiece piece = pieces.next(); piece != null; piece = pieces.next()) {
        summary = piece.hasSummary() ? piece.getSummary() : summary;
        piece.getLines().lines().forEach(lines::add);
      }
    } catch (CommandFailure _) {
      return false;
    }
    session.cluster().diagnostics().addFrom(summary);
    if (!session.isJson()) {
      output.show(Printable.of(zone.getOrigin()), summary, lines);
    }
    return true;
  }

  private void show(String origin, PlanSummary summary, List<String> lines) {
    var err = session.terminal().err();
    var changed = lines.stream().filter(line -> !isSoa(line)).toList();
    // Every edit changes the SOA record, so show the SOA record only if nothing else changed.
    var shown = changed.isEmpty() ? lines : changed;
    shown.stream().limit(LINES_MAX).map(session.colours()::ofDiff).forEach(err::println);
    if (shown.size() > LINES_MAX) {
      err.printf(
          "... and %s; to see all of them: swarmctl zone diff %s%n",
          Plural.of(shown.size() - LINES_MAX, "more line"), ShellCommand.word(origin));
    }
    if (!shown.isEmpty()) {
      showUndo(origin, summary);
    }
    session.warn(summary.getWarningsList(), "");
  }

  private void showUndo(String origin, PlanSummary summary) {
    long serial = Integer.toUnsignedLong(summary.getToSerial());
    session.terminal().out().flush();
    session
        .terminal()
        .err()
        .println(
            "to undo: swarmctl zone undo "
                + ShellCommand.word(origin)
                + " "
                + ShellCommand.word(serial));
  }

  private static boolean isSoa(String line) {
    return ExportedRecord.of(line.substring(1))
        .filter(record -> record.type().equals("SOA"))
        .isPresent();
  }
}
