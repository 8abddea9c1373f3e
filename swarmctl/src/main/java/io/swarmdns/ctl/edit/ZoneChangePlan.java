package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.connect.ResponseIterator;
import io.swarmdns.ctl.outcome.CommandFailure;
import io.swarmdns.ctl.outcome.ExitCode;
import io.swarmdns.ctl.output.DiffText;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.BatchResult;
import io.swarmdns.proto.HistoryEntry;
import io.swarmdns.proto.PlanPiece;
import io.swarmdns.proto.PlanSummary;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.Plural;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The planned or past changes of one zone. Diff lines are printed as they arrive in text mode, and
/// collected in JSON mode.
///
/// @param summary if the plan has several zones, the serials are those of the first zone
/// @param refused the reason why the change would be rejected; null if it is acceptable
/// @param lines the diff lines; collected only for JSON output
/// @param isSerialOnly whether the diff is known to change nothing but the serial
public record ZoneChangePlan(
    PlanSummary summary, @Nullable Refused refused, List<String> lines, boolean isSerialOnly) {
  /// A safety limit on the number of diff lines collected for JSON output. Nodes normally truncate
  /// a diff well below this limit.
  private static final int LINES_MAX = 1_000_000;

  public ZoneChangePlan(PlanSummary summary, @Nullable Refused refused, List<String> lines) {
    this(summary, refused, lines, /* isSerialOnly= */ false);
  }

  /// Reads a plan and prints it if the output format is text.
  public static ZoneChangePlan show(CommandSession session, ResponseIterator<PlanPiece> pieces)
      throws InterruptedException {
    return show(session, pieces, "");
  }

  /// @param file the source file, for the locations of warnings; empty if there is none
  public static ZoneChangePlan show(
      CommandSession session, ResponseIterator<PlanPiece> pieces, String file)
      throws InterruptedException {
    try (pieces) {
      return read(session, pieces::next, file);
    }
  }

  /// Reads and prints a plan from a batch result.
  public static ZoneChangePlan show(CommandSession session, BatchResult result, String file)
      throws InterruptedException {
    return read(session, new ArrayDeque<>(result.getPlanList())::poll, file);
  }

  @FunctionalInterface
  private interface Pieces {
    /// Returns the next piece, or null after the last one.
    @Nullable PlanPiece next() throws InterruptedException;
  }

  private static ZoneChangePlan read(CommandSession session, Pieces pieces, String file)
      throws InterruptedException {
    var summary = PlanSummary.getDefaultInstance();
    var lines = new ArrayList<String>();
    boolean isSerialOnly = true;
    PlanPiece next = pieces.next();
    while (next != null) {
      var piece = next;
      next = pieces.next();
      switch (piece.getPieceCase()) {
        case SUMMARY -> {
          var ofZone = piece.getSummary();
          summary = summary.getOrigin().isEmpty() ? ofZone : combined(summary, ofZone);
          // The diff begins at the apex, so its first piece has the SOA record.
          printSummary(session, ofZone, next == null ? "" : next.getLines(), file);
        }
        case LINES -> {
          isSerialOnly = isSerialOnly && SerialChange.isWhole(piece.getLines());
          add(session, piece.getLines(), lines);
        }
        case REFUSED -> {
          return new ZoneChangePlan(summary, piece.getRefused(), List.of());
        }
        case PIECE_NOT_SET -> {
          // a message type of a newer version; ignore it
        }
      }
    }
    if (summary.getLinesLeftOut()) {
      session.print("... further lines are omitted");
    }
    if (summary.hasTimedChange()) {
      session.print("timetable:");
      new TimedChangeOutput(summary.getTimedChange()).printTimetable(session);
    }
    new EffectOutput(summary.getEffects()).print(session);
    return new ZoneChangePlan(
        summary,
        null,
        lines,
        isSerialOnly && summary.getRecordsAdded() == 1 && !summary.getLinesLeftOut());
  }

  private static void printSummary(
      CommandSession session, PlanSummary summary, String firstLines, String file) {
    if (summary.hasReverted()) {
      session.print(revertedLine(summary.getReverted()));
    }
    session.print(summaryLine(summary, firstLines));
    session.warn(summary.getDiagnosticsList(), file);
  }

  /// Adds the counts, the warnings and the effects of a further zone to the summary of the first.
  static PlanSummary combined(PlanSummary first, PlanSummary further) {
    var all =
        first.toBuilder()
            .setRecordsAdded(first.getRecordsAdded() + further.getRecordsAdded())
            .setRecordsRemoved(first.getRecordsRemoved() + further.getRecordsRemoved())
            .setLinesLeftOut(first.getLinesLeftOut() || further.getLinesLeftOut())
            .addAllDiagnostics(further.getDiagnosticsList());
    if (!further.getWarning().isEmpty()) {
      all.setWarning(
          (first.getWarning().isEmpty() ? "" : first.getWarning() + "; ") + further.getWarning());
    }
    if (further.hasEffects()) {
      var earlier = first.getEffects();
      var added = further.getEffects();
      all.getEffectsBuilder()
          .mergeFrom(added)
          .setLostAnswers(earlier.getLostAnswers() + added.getLostAnswers())
          .setCachedSeconds(Math.max(earlier.getCachedSeconds(), added.getCachedSeconds()));
      if (added.hasNegativeSeconds()) {
        all.getEffectsBuilder()
            .setNegativeSeconds(Math.max(earlier.getNegativeSeconds(), added.getNegativeSeconds()));
      }
    }
    return all.build();
  }

  /// Prints the effects of a zone whose diff has been printed earlier.
  public static void printEffects(CommandSession session, PlanSummary summary) {
    if (!session.isJson() && summary.getEffects().getSerializedSize() > 0) {
      session.note("effects in " + summary.getOrigin() + ":");
      new EffectOutput(summary.getEffects()).print(session);
    }
  }

  private static void add(CommandSession session, String text, List<String> lines) {
    if (session.isJson()) {
      text.lines().limit(LINES_MAX - lines.size()).forEach(lines::add);
    } else {
      var shown = new ArrayList<>(text.lines().toList());
      if (session.terminal().isTerminal()) {
        shown.removeAll(SerialChange.linesIn(shown)); // The summary has both serials.
      }
      new DiffText(session.terminal()).format(shown).forEach(session.terminal().out()::println);
    }
  }

  private static String revertedLine(HistoryEntry change) {
    var line =
        "reverts serial %s by %s"
            .formatted(Integer.toUnsignedString(change.getSerial()), change.getAuthor());
    return Printable.of(
        change.getComment().isEmpty() ? line : line + " (" + change.getComment() + ")");
  }

  /// The counts omit DNSSEC records, and the SOA record if only its serial changes. The web page
  /// counts in the same way.
  static String summaryLine(PlanSummary summary, String firstLines) {
    if (unchanged(summary) && !summary.getFromBase()) {
      return summary.getOrigin()
          + " no changes"
          + (summary.getContradictedRrsets() > 0 ? ", but dynamic RRsets differ from the file" : "")
          + (summary.getDeferredRrsets() > 0 ? ", but timed changes defer a part of the file" : "");
    }
    int serial =
        summary.getZoneIsNew() ? 0 : SerialChange.linesIn(firstLines.lines().toList()).size() / 2;
    String counts =
        ": "
            + Plural.of(summary.getRecordsAdded() - serial - summary.getDnssecRecords(), "record")
            + " added, "
            + grouped(summary.getRecordsRemoved() - serial)
            + " removed";
    if (summary.getFromBase()) {
      return summary.getOrigin() + " compared with its base zone" + counts;
    }
    long to = Integer.toUnsignedLong(summary.getToSerial());
    if (!summary.getZoneIsNew() && to == 0) {
      return "%s would be deleted, along with its %s"
          .formatted(summary.getOrigin(), deletedRecords(summary));
    }
    return summary.getZoneIsNew()
        ? summary.getOrigin() + " is new, serial " + to + counts + dnssecNote(summary)
        : "%s serial %d -> %d%s"
            .formatted(
                summary.getOrigin(), Integer.toUnsignedLong(summary.getFromSerial()), to, counts);
  }

  /// Returns the size of a zone that the plan deletes, such as `7 records`.
  public static String deletedRecords(PlanSummary summary) {
    return Plural.of(summary.getRecordsRemoved() - summary.getDnssecRecords(), "record")
        + dnssecNote(summary);
  }

  /// Explains why the diff has more lines than the count.
  private static String dnssecNote(PlanSummary summary) {
    return summary.getDnssecRecords() > 0 ? " (not counting DNSSEC)" : "";
  }

  /// A formatter would take a twentieth of the time for thousands of new zones.
  private static String grouped(long count) {
    return count < 1_000 ? Long.toString(count) : "%,d".formatted(count);
  }

  private static boolean unchanged(PlanSummary summary) {
    return !summary.getZoneIsNew()
        && summary.getRecordsAdded() == 0
        && summary.getRecordsRemoved() == 0;
  }

  /// Returns the exit code of a dry run, which also fails if a guard would refuse the change.
  public ExitCode exitCode() {
    return refused == null && summary.getEffects().getRefusalsCount() == 0
        ? ExitCode.DONE
        : ExitCode.REFUSED;
  }

  public boolean changesNothing() {
    return refused == null && unchanged(summary);
  }

  /// Prints the reason for the rejection, if there is one.
  public void printRefusal(CommandSession session, String file) {
    if (refused != null) {
      session.terminal().out().flush();
      RefusalText.lines(refused, file).forEach(line -> session.terminal().printMessage(line));
    }
  }

  /// @throws CommandFailure if the node rejected the request
  public void throwIfRefused() {
    if (refused != null) {
      throw new CommandFailure(ExitCode.REFUSED, RefusalText.lines(refused, ""));
    }
  }

  /// Writes the plan as fields of a JSON object.
  public void fields(JsonOutput json) {
    if (refused != null) {
      EditRunner.fields(json, refused);
      return;
    }
    json.field("origin", summary.getOrigin())
        .field("is_new", summary.getZoneIsNew())
        .field(
            "from_serial",
            summary.getZoneIsNew() ? null : Integer.toUnsignedLong(summary.getFromSerial()))
        .field("to_serial", Integer.toUnsignedLong(summary.getToSerial()))
        .field("records_added", summary.getRecordsAdded())
        .field("records_removed", summary.getRecordsRemoved())
        .field("changes", lines)
        .field("changes_left_out", summary.getLinesLeftOut());
    if (summary.getContradictedRrsets() > 0) {
      json.field("contradicted_rrsets", summary.getContradictedRrsets());
    }
    if (summary.getDeferredRrsets() > 0) {
      json.field("deferred_rrsets", summary.getDeferredRrsets());
    }
    if (summary.getUnappliedRrsets() > 0) {
      json.field("unapplied_rrsets", summary.getUnappliedRrsets());
    }
    if (summary.hasTimedChange()) {
      new TimedChangeOutput(summary.getTimedChange()).fields(json);
    }
    if (summary.hasReverted()) {
      json.field("reverted_serial", Integer.toUnsignedLong(summary.getReverted().getSerial()));
    }
    if (summary.getFromBase()) {
      json.field("from_base", true);
    }
    if (summary.hasEffects()) {
      new EffectOutput(summary.getEffects()).fields(json);
    }
    if (!summary.getWarning().isEmpty()) {
      json.field("warning", summary.getWarning());
    }
  }
}
