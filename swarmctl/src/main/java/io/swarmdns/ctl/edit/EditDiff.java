package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.Backoff;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.output.DiffText;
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
import java.util.Optional;

/// The diff of a committed edit. The diff and the commands that undo it go to standard error,
/// because scripts read the result from standard output.
public final class EditDiff {
  static final EditDiff NONE = new EditDiff(List.of());

  /// The limit on printed diff lines. `zone diff` shows the rest.
  private static final int LINES_MAX = 20;

  /// How long to retry fetching a diff. The contacted node can apply the edit slightly later than
  /// the leader.
  private static final Duration WAIT_MAX = Duration.ofMillis(500);

  private final List<ZoneDiff> zones;

  private record ZoneDiff(String origin, PlanSummary summary, List<String> lines) {}

  private EditDiff(List<ZoneDiff> zones) {
    this.zones = zones;
  }

  /// Fetches the diff of each zone. A diff that cannot be fetched is skipped, because the edit
  /// itself succeeded. For JSON output, only the diagnostics are collected.
  public static EditDiff fetch(CommandSession session, Committed committed)
      throws InterruptedException {
    if (committed.getRepeated()) {
      return NONE;
    }
    var zones = new ArrayList<ZoneDiff>();
    for (ZoneSerial zone : committed.getZonesList()) {
      if (!zone.getRemoved()) {
        new Backoff(WAIT_MAX)
            .await(() -> tryFetch(session, committed, zone), Optional::isPresent)
            .ifPresent(zones::add);
      }
    }
    return session.isJson() ? NONE : new EditDiff(zones);
  }

  private static Optional<ZoneDiff> tryFetch(
      CommandSession session, Committed committed, ZoneSerial zone) throws InterruptedException {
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
      return Optional.empty();
    }
    session.cluster().diagnostics().addFrom(summary);
    return Optional.of(new ZoneDiff(Printable.of(zone.getOrigin()), summary, lines));
  }

  void printLines(CommandSession session) {
    session.terminal().out().flush();
    zones.forEach(zone -> printLines(session, zone.origin(), zone.lines()));
  }

  private static void printLines(CommandSession session, String origin, List<String> lines) {
    var err = session.terminal().err();
    var changed = lines.stream().filter(line -> !SerialChange.isSoa(line)).toList();
    // Every edit changes the SOA record, so show the SOA record only if nothing else changed.
    var shown = changed.isEmpty() ? lines : changed;
    new DiffText(session.terminal())
        .format(shown.stream().limit(LINES_MAX).toList())
        .forEach(err::println);
    if (shown.size() > LINES_MAX) {
      err.printf(
          "... and %s; to see all of them: swarmctl zone diff %s%n",
          Plural.of(shown.size() - LINES_MAX, "more line"), ShellCommand.word(origin));
    }
  }

  void printWarnings(CommandSession session) {
    zones.forEach(zone -> session.warn(zone.summary().getDiagnosticsList(), ""));
  }

  /// Prints the commands that undo the edit. A preview's serial would be unsuitable, because
  /// another edit may have followed the preview.
  public void printUndo(CommandSession session) {
    for (var zone : zones) {
      if (!zone.lines().isEmpty()) {
        long serial = Integer.toUnsignedLong(zone.summary().getToSerial());
        var command = ShellCommand.of("swarmctl zone undo", zone.origin(), serial);
        session.terminal().out().flush();
        session.terminal().err().println("to undo: " + command);
      }
    }
  }
}
