package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Formats the rejection of an edit: one line per problem, followed by a summary line. A problem
/// line begins with the file name and line number, if they are known.
final class RefusalText {
  /// The messages of released versions, which do not know the record types of traffic steering.
  private static final Pattern UNKNOWN_STEERING_TYPE =
      Pattern.compile(
          "'(POOL|STEER|ALIAS|LUA)' is no type .*|unknown record type '(POOL|STEER|ALIAS|LUA)'",
          Pattern.CASE_INSENSITIVE);

  /// The message of released versions for an undo or a rollback without a serial.
  private static final String UNKNOWN_EDIT = "the request specifies no change for the zone";

  private RefusalText() {}

  /// Returns the lines to print.
  ///
  /// @param file the source file; if empty, line numbers refer to the text given on the command
  ///   line
  static List<String> lines(Refused refused, String file) {
    var lines = new ArrayList<String>();
    for (TextProblem problem : refused.getProblemsList()) {
      lines.add(place(problem, file) + Printable.of(problem.getMessage()) + advice(problem));
    }
    lines.add(summary(refused));
    return lines;
  }

  private static String place(TextProblem problem, String file) {
    String line = Integer.toUnsignedString(problem.getLine());
    if (file.isEmpty()) {
      return problem.getLine() == 0 ? "" : "line " + line + ": ";
    }
    return problem.getLine() == 0 ? file + ": " : file + ":" + line + ": ";
  }

  private static String advice(TextProblem problem) {
    if (UNKNOWN_STEERING_TYPE.matcher(problem.getMessage()).matches()) {
      return " (a node runs an older version without this record type: upgrade all nodes first)";
    }
    if (problem.getMessage().equals(UNKNOWN_EDIT)) {
      return " (a node runs an older version that cannot select the last change: give a serial from swarmctl zone history)";
    }
    return problem.getAdvice().isEmpty() ? "" : " (" + Printable.of(problem.getAdvice()) + ")";
  }

  /// Returns one line that explains the kind of rejection and the remedy.
  static String summary(Refused refused) {
    String zone = refused.getOrigin().isEmpty() ? "the change" : Printable.of(refused.getOrigin());
    if (refused.getProblemsList().stream().anyMatch(it -> it.getCode().equals("timed-change"))) {
      return zone + ": rejected; nothing was changed";
    }
    return zone
        + ": "
        + switch (refused.getKind()) {
          case NO_SUCH_ZONE ->
              zone.contains("*") || zone.contains("?")
                  ? "no such zone; to select several zones, put --zones before the pattern"
                  : "no such zone; see swarmctl zone list";
          case ZONE_EXISTS -> "the zone already exists";
          case PRECONDITION -> "rejected: a precondition failed";
          case SERIAL ->
              refused.getProblemsCount() > 0
                  ? "rejected because of the serial"
                  : "rejected: the zone has changed and no longer has the expected serial";
          case MALFORMED -> "rejected: syntax error";
          case INVALID -> "rejected: the resulting zone would be invalid";
          case FOLLOWS_FILE ->
              "rejected: the zone follows a zone file; edit the file, or"
                  + " detach the zone first with: swarmctl zone release";
          case HAS_PRIMARY ->
              "rejected: the zone is maintained automatically, by transfers from a"
                  + " primary server or as a catalog zone, and cannot be edited";
          case GUARDED -> "rejected by a change guard; nothing was changed";
          case NOT_ALLOWED -> "rejected: this identity is not permitted to change the zone";
          case NO_LEADER ->
              "rejected: there is currently no leader to accept changes; see swarmctl status";
          case INTERNAL -> "rejected: internal error on the leader; nothing was changed";
          case HEAP_FULL -> "rejected: a node is low on memory";
          case DISK_FULL -> "rejected: a node's disk is nearly full; free disk space on the nodes";
          case OVERLOADED -> "rejected: the cluster is overloaded; retry later";
          case TOO_LARGE -> "rejected: the change is too large; split it into smaller changes";
          case NO_SUCH_SERIAL ->
              "rejected: the serial is not in the zone's history; see swarmctl zone history";
          case STALE -> "rejected: the leader changed before the change was committed; retry";
          case MOVING ->
              "rejected: the zone is being moved to another placement group; retry in a moment";
          case OTHER_GROUP ->
              "rejected: all zones of one change must be in the same placement group";
          case EXPIRED ->
              "rejected: the request is too old to check whether it was"
                  + " already applied; see swarmctl zone history, and if the change"
                  + " is missing, repeat the command without --request-id";
          case KIND_UNSPECIFIED, UNRECOGNIZED -> "refused";
        };
  }
}
