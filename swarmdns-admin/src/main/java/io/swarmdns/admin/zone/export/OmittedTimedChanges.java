package io.swarmdns.admin.zone.export;

import io.swarmdns.authority.finding.FindingCode;
import io.swarmdns.authority.timed.TimedNotes;
import io.swarmdns.proto.ExportRequest;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.Plural;
import io.swarmdns.system.ShellCommand;
import io.swarmdns.zone.store.ZoneVersion;
import java.util.ArrayList;
import java.util.List;

/// Names the timed changes of a zone, which no zone file can contain.
final class OmittedTimedChanges {
  private static final int NAMED_MAX = 20;

  private OmittedTimedChanges() {}

  static List<TextProblem> remarks(ZoneVersion zone, ExportRequest request) {
    var changes =
        TimedNotes.changes(zone.notes()).stream()
            .filter(it -> !it.isStarted() || it.isTemporary())
            .toList();
    var remarks = new ArrayList<TextProblem>();
    for (var change : changes.subList(0, Math.min(changes.size(), NAMED_MAX))) {
      int further = change.rrsets().size() - 1;
      var rrsets =
          change.rrsets().getFirst()
              + (further == 0 ? "" : " and " + Plural.of(further, "further RRset"));
      var text =
          change.isStarted() && (change.isStopped() || !request.getDeclared())
              ? "the export has the records of %s for %s, but not their revert"
              : "the export omits %s of %s";
      remarks.add(remark(zone, text.formatted(change, rrsets)));
    }
    if (changes.size() > NAMED_MAX) {
      remarks.add(
          remark(
              zone,
              "the export omits %s; see swarmctl change list %s"
                  .formatted(
                      Plural.of(changes.size() - NAMED_MAX, "further timed change"),
                      ShellCommand.word(zone.id()))));
    }
    return remarks;
  }

  private static TextProblem remark(ZoneVersion zone, String text) {
    return FindingCode.TIMED_CHANGE.remark(zone.id() + ": " + text);
  }
}
