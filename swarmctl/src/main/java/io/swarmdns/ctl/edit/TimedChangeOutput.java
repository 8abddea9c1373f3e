package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.Cells;
import io.swarmdns.ctl.output.Columns;
import io.swarmdns.ctl.output.DiffText;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.TimedChangeInfo;
import io.swarmdns.proto.TimetableEntry;
import io.swarmdns.proto.TimetableEntry.Event;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.system.text.SystemTimeZone;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Prints a timed change and its timetable.
public record TimedChangeOutput(TimedChangeInfo change) {
  public static final Columns<TimedChangeInfo> COLUMNS =
      Columns.<TimedChangeInfo>none()
          .with("ZONE", "zone", TimedChangeInfo::getOrigin)
          .with("ID", "id", change -> Cells.orNull(change.getId()))
          .with("STATE", "state", change -> Cells.enumText(change.getState()))
          .withTableOnly("NEXT STEP", change -> nextStep(change).map(it -> event(it)).orElse(null))
          .withTableOnly("AT", change -> nextStep(change).map(it -> localTime(it)).orElse(null))
          .with("AUTHOR", "author", TimedChangeInfo::getAuthor)
          .withTableOnly("RRSETS", change -> Cells.abbreviate(rrsets(change)))
          .withDetail("RRsets", "rrsets", TimedChangeOutput::rrsets)
          .withDetail("Changes", "changes", TimedChangeInfo::getLinesList)
          .withDetail("Comment", "comment", change -> Cells.orNull(change.getComment()))
          .withDetail("Lower TTL", "lower_ttl_at", change -> time(change, Event.LOWER_TTL))
          .withDetail("Switch", "switch_at", change -> time(change, Event.SWITCH))
          .withDetail(
              "Expiry", "old_answers_expire_at", change -> time(change, Event.OLD_ANSWERS_EXPIRE))
          .withDetail("Restore TTL", "restore_ttl_at", change -> time(change, Event.RESTORE_TTL))
          .withDetail("Revert", "revert_at", change -> time(change, Event.REVERT))
          .with("PROBLEM", "problem", change -> Cells.orNull(change.getProblem()));

  private static final DateTimeFormatter LOCAL_TIME =
      DateTimeFormatter.ofPattern("EEE yyyy-MM-dd HH:mm:ss xxx", Locale.ENGLISH);

  private static Optional<TimetableEntry> nextStep(TimedChangeInfo change) {
    return change.getTimetableList().stream()
        .filter(entry -> entry.getEvent() != Event.OLD_ANSWERS_EXPIRE)
        .findFirst();
  }

  private static String event(TimetableEntry entry) {
    return Cells.enumText(entry.getEvent()).replace("ttl", "TTL");
  }

  private static @Nullable Instant time(TimedChangeInfo change, Event event) {
    return change.getTimetableList().stream()
        .filter(entry -> entry.getEvent() == event)
        .findFirst()
        .map(entry -> Instant.ofEpochMilli(entry.getTimeMillis()))
        .orElse(null);
  }

  private static List<String> rrsets(TimedChangeInfo change) {
    return change.getRrsetsList().stream().map(it -> it.getOwner() + " " + it.getType()).toList();
  }

  /// Returns one line that names the change and its RRsets.
  public String mark() {
    return Printable.of(
        "%s: %s (change %s by %s)"
            .formatted(
                Cells.abbreviate(rrsets(change)),
                change.getSummary(),
                change.getId(),
                change.getAuthor()));
  }

  public void printDetails(CommandSession session) {
    session.print(
        Printable.of(
            "timed change %s by %s: %s"
                .formatted(change.getId(), change.getAuthor(), change.getSummary())));
    if (!change.getComment().isEmpty()) {
      session.print("  comment: " + Printable.of(change.getComment()));
    }
    if (!change.getProblem().isEmpty()) {
      boolean isStopped = change.getState() == TimedChangeInfo.State.STOPPED;
      session.print(
          (isStopped ? "  reason: " : "  will stop: ") + Printable.of(change.getProblem()));
    }
    printRecords(session);
    printTimetable(session);
  }

  /// Reports a change that has just been created, after the diff of its first edit.
  void printCreated(CommandSession session) {
    session.print(
        Printable.of("timed change %s: %s".formatted(change.getId(), change.getSummary())));
    if (!change.getStarted()) {
      printRecords(session);
    }
    printTimetable(session);
    if (change.getStarted()) {
      session.print("to keep it: " + command("confirm"));
    }
    session.print("to cancel it: " + command("cancel"));
  }

  private String command(String action) {
    return Printable.of(
        ShellCommand.of("swarmctl change", action, change.getOrigin(), change.getId()).toString());
  }

  private void printRecords(CommandSession session) {
    new DiffText(session.terminal())
        .format(change.getLinesList())
        .forEach(line -> session.print("  " + line));
  }

  void printTimetable(CommandSession session) {
    for (var entry : change.getTimetableList()) {
      var utc = Columns.text(Instant.ofEpochMilli(entry.getTimeMillis()));
      session.print(
          "  %s (%s)  %s".formatted(localTime(entry), utc, Printable.of(entry.getText())));
    }
  }

  private static String localTime(TimetableEntry entry) {
    var time = Instant.ofEpochMilli(entry.getTimeMillis());
    return LOCAL_TIME.format(time.atOffset(SystemTimeZone.offsetAt(time)));
  }

  void fields(JsonOutput json) {
    COLUMNS.fields(json.object("timed_change"), change);
    json.endObject();
  }
}
