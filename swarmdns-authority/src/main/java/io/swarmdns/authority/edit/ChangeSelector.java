package io.swarmdns.authority.edit;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.ChangeSources;
import io.swarmdns.authority.state.GroupContents;
import io.swarmdns.authority.state.ZoneHistory;
import io.swarmdns.proto.HistoryRecord;
import io.swarmdns.proto.Refused;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.NoteKind;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Selects the change that an undo or a rollback reverts. If the user may mean another change, the
/// request is rejected with the commands for the candidates. Each instance handles one zone of one
/// request.
public final class ChangeSelector {
  private static final int CANDIDATES_MAX = 3;

  /// Each test of a candidate reads the history, and delays other edits.
  private static final int TESTED_CANDIDATES_MAX = 10;

  private final GroupContents state;
  private final EditRequest request;
  private final ZoneId zone;
  private final ChangeUndo undo;

  /// Newest first.
  private final List<HistoryRecord> history;

  ChangeSelector(GroupContents state, EditRequest request, ZoneId zone) {
    this.state = state;
    this.request = request;
    this.zone = zone;
    undo = new ChangeUndo(state, zone);
    history = state.history(zone).orElse(List.of());
  }

  /// Returns the newest change of a zone that the cluster did not make itself.
  public static Optional<HistoryRecord> last(GroupContents state, ZoneId zone) {
    return state.history(zone).orElse(List.of()).stream()
        .filter(step -> !ChangeSources.isByCluster(step))
        .findFirst();
  }

  HistoryRecord select(ZoneEditRequest.Undo edit) throws ChangesetRefused {
    return edit.serial().isPresent()
        ? bySerial(edit.serial().getAsInt(), edit.changeId())
        : requireLast(edit.changeId());
  }

  int targetSerial(ZoneEditRequest.RollBack edit) throws ChangesetRefused {
    return edit.serial().isPresent()
        ? edit.serial().getAsInt()
        : requireLast(edit.changeId()).getBefore().getSerial();
  }

  private HistoryRecord requireLast(ByteString changeId) throws ChangesetRefused {
    var _ = undo.newest(); // The history of a deleted zone is kept.
    // The history outlasts the request ledger, and a late retry would revert its own first attempt.
    for (var step : history) {
      if (step.getRequestId().equals(request.requestId())) {
        throw refused("this request was already applied as " + describe(step), List.of());
      }
    }
    var last = last(state, zone).filter(HistoryRecord::hasChanges).orElse(null);
    if (last == null) {
      throw new ChangesetRefused(
          Refused.Kind.NO_SUCH_SERIAL,
          zone,
          "nothing to revert: the history of "
              + zone
              + " contains no version from before the last change");
    }
    var subject = "the last change, " + describe(last);
    if (!changeId.isEmpty() && !changeId.equals(last.getRequestId())) {
      throw refused(
          subject + ", is not the expected change; the zone may have changed since the preview",
          candidates());
    }
    if (undo.data(last).isEmpty()) {
      throw refused(subject + ", changed no records", candidatesAfter(last));
    }
    if (ChangeSources.isDynamicUpdate(last)) {
      throw refused(subject + ", is a dynamic update", candidates());
    }
    // The user may mean this step, or a change that was requested after the timed change.
    if (new TimedHistory(undo::data).isScheduledStep(last)) {
      throw refused(subject + ", is a scheduled step", candidates());
    }
    return last;
  }

  private HistoryRecord bySerial(int serial, ByteString changeId) throws ChangesetRefused {
    var subject = "cannot undo serial " + Integer.toUnsignedString(serial) + ": ";
    for (var step : history) {
      boolean isNamed = changeId.isEmpty() || changeId.equals(step.getRequestId());
      if (step.getAfter().getSerial() != serial || !isNamed) {
        continue;
      }
      if (ChangeSources.isPrivacyChange(step)) {
        throw refused(
            subject + "a change of privacy has this serial, and changed no records",
            candidatesAfter(step));
      }
      if (step.getAutomatic()) {
        throw new ChangesetRefused(
            Refused.Kind.INVALID,
            zone,
            subject
                + "it is an automatic change of derived records; change the pool or the source record instead");
      }
      if (ChangeSources.isChallenge(step)) {
        throw new ChangesetRefused(
            Refused.Kind.INVALID,
            zone,
            subject + "the cluster adds and deletes its own ACME challenges");
      }
      if (!ZoneHistory.keepsRecords(step)) {
        return step;
      }
    }
    throw notInHistory(zone, serial);
  }

  static ChangesetRefused notInHistory(ZoneId zone, int serial) {
    return new ChangesetRefused(
        Refused.Kind.NO_SUCH_SERIAL,
        zone,
        "cannot undo serial %s: it is not in the zone's history, or the whole zone has since been replaced or signed"
            .formatted(Integer.toUnsignedString(serial)));
  }

  /// Returns the candidates, preceded by the command that reverts the newest change of privacy.
  private List<String> candidatesAfter(HistoryRecord selected) {
    var lines = new ArrayList<String>();
    if (history.stream()
        .filter(ChangeSources::isPrivacyChange)
        .limit(1)
        .anyMatch(selected::equals)) {
      var former = selected.getWasPrivate() ? "private" : "public";
      lines.add(
          "to make the zone %s again, run: swarmctl zone set %s --%1$s"
              .formatted(ShellCommand.word(former), ShellCommand.word(zone)));
    }
    lines.addAll(candidates());
    return lines;
  }

  /// Lists the newest changes that can be undone, of which only the first may be a dynamic update.
  /// A limited author may not read the history from before a deletion or a publication.
  private List<String> candidates() {
    var lines = new ArrayList<String>();
    int tested = 0;
    for (var step : history) {
      boolean isHidden =
          step.getDeleted() || (step.getWasPrivate() && !request.scope().allowsPrivate(zone));
      if (isHidden
          || !step.hasChanges()
          || lines.size() == CANDIDATES_MAX
          || tested == TESTED_CANDIDATES_MAX) {
        break;
      }
      if (ChangeSources.isByCluster(step) || (tested > 0 && ChangeSources.isDynamicUpdate(step))) {
        continue;
      }
      tested++;
      if (canUndo(step)) {
        lines.add("to undo %s, run: %s".formatted(describe(step), command(zone, step, history)));
      }
    }
    return lines;
  }

  private boolean canUndo(HistoryRecord step) {
    try {
      var notes = undo.notes();
      // An overlay cannot revert an inherited change.
      return undo.inverseOf(step).changes().stream()
          .anyMatch(change ->
              !state.isOverlay(zone)
                  || NoteKind.OVERRIDE.has(change.type())
                  || notes.at(change.owner()).containsKey(NoteKind.OVERRIDE.on(change.type())));
    } catch (ChangesetRefused _) {
      return false;
    }
  }

  /// Returns the command that undoes a change.
  static String command(ZoneId zone, HistoryRecord change, List<HistoryRecord> history) {
    int serial = change.getAfter().getSerial();
    boolean isAmbiguous =
        history.stream()
            .takeWhile(step -> !step.equals(change))
            .anyMatch(step ->
                step.getAfter().getSerial() == serial && ChangeSources.isPrivacyChange(step));
    var command =
        "swarmctl zone undo " + ShellCommand.word(zone) + " " + Integer.toUnsignedString(serial);
    return isAmbiguous
        ? command + " --change " + HexFormat.of().formatHex(change.getRequestId().toByteArray())
        : command;
  }

  private static String describe(HistoryRecord step) {
    var text =
        "serial "
            + Integer.toUnsignedString(step.getAfter().getSerial())
            + " by "
            + step.getAuthor();
    return step.getComment().isEmpty() ? text : text + " (" + step.getComment() + ")";
  }

  private ChangesetRefused refused(String reason, List<String> candidates) {
    var refused =
        Refused.newBuilder().setKind(Refused.Kind.PRECONDITION).setOrigin(zone.toString());
    refused.addProblemsBuilder().setMessage(reason);
    candidates.forEach(line -> refused.addProblemsBuilder().setMessage(line));
    return new ChangesetRefused(refused.build());
  }
}
