package io.swarmdns.authority.timed;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.RrType;
import io.swarmdns.zone.store.NoteKind;
import io.swarmdns.zone.store.OverlayRules;
import io.swarmdns.zone.store.RRsetChange;
import io.swarmdns.zone.store.UpdatedRRsets;
import io.swarmdns.zone.store.ZoneNotes;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Tells the author of an edit about the timed changes that the edit concerns. The caller must hold
/// a lease on the zone version.
///
/// @param zone the version that includes the edit
public record TimedWarnings(ZoneVersion zone, NameHash hasher) {

  /// Returns the warnings about an edit's changes.
  ///
  /// @param doomed the IDs of the timed changes that get a warning of [#willStop] instead
  public List<TextProblem> of(List<RRsetChange> changes, Set<String> doomed) {
    var warnings = new ArrayList<TextProblem>();
    if (zone.notes().isEmpty()) {
      return warnings;
    }
    var written = new HashSet<String>();
    for (var change : changes) {
      if (NoteKind.TIMED.has(change.type())) {
        var former = TimedNotes.parts(change.owner(), change.type(), change.before());
        for (var part : TimedNotes.parts(change.owner(), change.type(), change.after())) {
          if (!former.contains(part) && written.add(part.id()) && part.isStopped()) {
            warnings.add(stopped(part));
          }
        }
      }
    }
    for (var change : changes) {
      if (!NoteKind.isNote(change.type()) || RrType.isPseudo(change.type())) {
        for (var part : TimedNotes.parts(zone.notes(), change.owner(), change.type())) {
          if (!written.contains(part.id()) && !doomed.contains(part.id())) {
            var message = "%s has %s".formatted(part.rrsets().getFirst(), part);
            warnings.add(about(part, message).setInformational(true).build());
          }
        }
      }
    }
    return warnings;
  }

  /// Returns the warning about a timed change that the request has stopped.
  public TextProblem stopped(TimedChange part) {
    return about(
            part,
            "timed change %s has stopped: %s".formatted(part.id(), part.header().getStopReason()))
        .setAdvice("to remove it, run: " + command(part.isStarted() ? "confirm" : "cancel", part))
        .build();
  }

  /// Returns the warning about a timed change whose next steps cannot all run after the edit.
  public TextProblem willStop(TimedChange change, String reason) {
    return about(
            change,
            "%s has %s, which will stop: %s".formatted(change.rrsets().getFirst(), change, reason))
        .setAdvice("to end it, run: " + command(change.isStarted() ? "confirm" : "cancel", change))
        .build();
  }

  /// Returns the remark about an overlay's file that has the future data of this zone.
  public TextProblem staysInherited(TimedChange part) {
    return about(
            part,
            "%s stays inherited, because the file has the data that the base zone's %s leaves behind"
                .formatted(part.rrsets().getFirst(), part))
        .setInformational(true)
        .build();
  }

  /// Returns the warnings about overrides that have copied temporary or scheduled records from the
  /// base zone.
  public List<TextProblem> ofOverrides(List<RRsetChange> changes, ZoneNotes base) {
    var warnings = new ArrayList<TextProblem>();
    for (var change : changes) {
      if (NoteKind.isNote(change.type())
          || OverlayRules.isInherited(zone, change.owner(), change.type())) {
        continue;
      }
      for (var part : TimedNotes.parts(base, change.owner(), change.type())) {
        var rrset = part.rrsets().getFirst();

        boolean isCopied = rrset.overlap(change.after(), rrset.added());
        if (isCopied && part.isTemporary() && part.isStarted()) {
          warnings.add(
              about(
                      part,
                      "%s has %s in the base zone, but the override keeps its records after the revert"
                          .formatted(rrset, part))
                  .setAdvice("delete them from the override if they must expire there too")
                  .build());
        } else if (isCopied && !part.isStarted()) {
          warnings.add(
              about(
                      part,
                      "%s has %s in the base zone, but the override serves its records at once"
                          .formatted(rrset, part))
                  .build());
        }
      }
    }
    return warnings;
  }

  /// Returns the warnings for an edit that has had no effect on an RRset. Its author may believe
  /// that the records are now permanent.
  public List<TextProblem> ofUnchanged(UpdatedRRsets.Key key) {
    var warnings = new ArrayList<TextProblem>();
    for (var part : TimedNotes.parts(zone.notes(), key)) {
      if (!part.isStopped()) {
        var advice =
            part.isStarted()
                ? "to keep the present records, run: " + command("confirm", part)
                : "to drop it, run: " + command("cancel", part);
        var message = "%s still has %s".formatted(part.rrsets().getFirst(), part);
        warnings.add(about(part, message).setAdvice(advice).build());
      }
    }
    return warnings;
  }

  private String command(String action, TimedChange change) {
    return "swarmctl change %s %s %s"
        .formatted(
            ShellCommand.word(action),
            ShellCommand.word(zone.id()),
            ShellCommand.word(change.id()));
  }

  private TextProblem.Builder about(TimedChange part, String message) {
    return about(zone, part.rrsets().getFirst(), message);
  }

  static TextProblem.Builder about(ZoneVersion zone, TimedRRset rrset, String message) {
    return FindingCode.TIMED_CHANGE
        .about(rrset.owner(), rrset.type(), message)
        .setZone(zone.id().toString());
  }
}
