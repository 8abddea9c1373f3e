package io.swarmdns.ctl.zone;

import io.swarmdns.ctl.command.CommandSession;
import io.swarmdns.ctl.output.DiffText;
import io.swarmdns.ctl.output.JsonOutput;
import io.swarmdns.proto.CompareZoneRequest;
import io.swarmdns.proto.PlanSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The differences between a zone in the cluster and the same zone on another server.
///
/// @param lines the records that only the other server has ('-') or only the cluster has ('+')
public record ZoneComparison(String server, PlanSummary summary, List<String> lines) {
  /// A node responds only when the comparison is complete, and allows an hour for a transfer.
  private static final Duration RESPONSE_TIMEOUT = Duration.ofHours(1);

  /// Requests a comparison from a node.
  public static ZoneComparison fetch(CommandSession session, CompareZoneRequest request)
      throws InterruptedException {
    var summary = PlanSummary.getDefaultInstance();
    var lines = new ArrayList<String>();
    try (var pieces =
        session.cluster().stream(admin -> admin.compareZone(request), RESPONSE_TIMEOUT)) {
      for (var piece = pieces.next(); piece != null; piece = pieces.next()) {
        summary = piece.hasSummary() ? piece.getSummary() : summary;
        piece.getLines().lines().forEach(lines::add);
      }
    }
    return new ZoneComparison(request.getAddress(), summary, lines);
  }

  public boolean isSame() {
    return summary.getRecordsAdded() == 0 && summary.getRecordsRemoved() == 0;
  }

  /// Prints the result and the differing records. Prints only a warning if the output is JSON.
  void print(CommandSession session) {
    session.print(headline());
    new DiffText(session.terminal()).format(lines).forEach(session::print);
    if (summary.getLinesLeftOut()) {
      session.print("... further differences are omitted");
    }
    if (!summary.getWarning().isEmpty()) {
      session.warn(summary.getOrigin() + " was " + summary.getWarning());
    }
  }

  private String headline() {
    var ours = Integer.toUnsignedString(summary.getToSerial());
    var theirs = Integer.toUnsignedString(summary.getFromSerial());
    var serials =
        ours.equals(theirs)
            ? "both have serial " + ours
            : "serial %s in the cluster, %s on that server".formatted(ours, theirs);
    return isSame()
        ? "%s matches %s (%s)".formatted(summary.getOrigin(), server, serials)
        : "%s differs from %s (%s); records only on that server (-): %,d, only in the cluster (+): %,d"
            .formatted(
                summary.getOrigin(),
                server,
                serials,
                summary.getRecordsRemoved(),
                summary.getRecordsAdded());
  }

  /// Writes the comparison as an element of a JSON array.
  void write(JsonOutput json) {
    json.object()
        .field("origin", summary.getOrigin())
        .field("server", server)
        .field("same", isSame())
        .field("serial", Integer.toUnsignedLong(summary.getToSerial()))
        .field("server_serial", Integer.toUnsignedLong(summary.getFromSerial()))
        .field("changes", lines)
        .field("changes_left_out", summary.getLinesLeftOut())
        .field("warning", summary.getWarning().isEmpty() ? null : summary.getWarning())
        .endObject();
  }
}
