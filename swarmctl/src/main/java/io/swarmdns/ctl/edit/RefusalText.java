package io.swarmdns.ctl.edit;

import io.swarmdns.ctl.output.Printable;
import io.swarmdns.proto.Refused;
import io.swarmdns.proto.TextProblem;
import io.swarmdns.system.Plural;
import java.util.ArrayList;
import java.util.List;

/// Formats the rejection of an edit: one line, or one line per problem and a closing line. A
/// problem line begins with the file name and line number, if they are known.
public final class RefusalText {
  /// The general description of a kind of rejection.
  ///
  /// @param remedy empty if there is no general remedy
  private record Explanation(String cause, String remedy) {
    Explanation(String cause) {
      this(cause, "");
    }
  }

  private RefusalText() {}

  /// Returns the lines to print.
  ///
  /// @param file the source file; if empty, line numbers refer to the text given on the command
  ///   line
  static List<String> lines(Refused refused, String file) {
    var problems = refused.getProblemsList();
    if (problems.isEmpty()) {
      return List.of(summary(refused));
    }
    var rejected = subject(refused) + ": rejected";
    if (problems.size() == 1 && place(problems.getFirst(), file).isEmpty()) {
      return List.of(rejected + ": " + text(problems.getFirst()) + missingRemedy(refused));
    }
    var lines = new ArrayList<String>();
    problems.forEach(problem -> lines.add(place(problem, file) + text(problem)));
    var count = problems.size() == 1 ? "problem" : Plural.of(problems.size(), "problem");
    lines.add(rejected + " because of the " + count + " above" + missingRemedy(refused));
    return lines;
  }

  public static String text(TextProblem problem) {
    return Printable.of(problem.getMessage()) + advice(problem);
  }

  /// Returns the general remedy, unless the node has given a specific one.
  private static String missingRemedy(Refused refused) {
    boolean hasRemedy =
        refused.getProblemsList().stream().anyMatch(problem -> !problem.getAdvice().isEmpty());
    // The node's remedies know nothing of the options --request-id and --zones.
    boolean isEssential = refused.getKind() == Refused.Kind.EXPIRED || isPattern(refused);
    return hasRemedy && !isEssential ? "" : remedy(refused);
  }

  private static String place(TextProblem problem, String file) {
    String line = Integer.toUnsignedString(problem.getLine());
    if (file.isEmpty()) {
      return problem.getLine() == 0 ? "" : "line " + line + ": ";
    }
    return problem.getLine() == 0 ? file + ": " : file + ":" + line + ": ";
  }

  private static String advice(TextProblem problem) {
    return problem.getAdvice().isEmpty() ? "" : " (" + Printable.of(problem.getAdvice()) + ")";
  }

  /// Returns one line that explains the kind of rejection and the remedy.
  static String summary(Refused refused) {
    return subject(refused) + ": rejected: " + explain(refused).cause() + remedy(refused);
  }

  private static boolean isPattern(Refused refused) {
    return refused.getKind() == Refused.Kind.NO_SUCH_ZONE
        && (refused.getOrigin().contains("*") || refused.getOrigin().contains("?"));
  }

  private static String subject(Refused refused) {
    return refused.getOrigin().isEmpty() ? "the change" : Printable.of(refused.getOrigin());
  }

  private static String remedy(Refused refused) {
    var remedy = explain(refused).remedy();
    return remedy.isEmpty() ? "" : "; " + remedy;
  }

  private static Explanation explain(Refused refused) {
    return switch (refused.getKind()) {
      case NO_SUCH_ZONE ->
          new Explanation(
              "no such zone",
              isPattern(refused)
                  ? "to select several zones, put --zones before the pattern"
                  : "see swarmctl zone list");
      case ZONE_EXISTS -> new Explanation("the zone already exists");
      case PRECONDITION -> new Explanation("a precondition failed");
      case SERIAL -> new Explanation("the zone has changed and no longer has the expected serial");
      case MALFORMED -> new Explanation("syntax error");
      case INVALID -> new Explanation("the resulting zone would be invalid");
      case FOLLOWS_FILE ->
          new Explanation(
              "the zone follows a zone file",
              "edit the file, or detach the zone first with: swarmctl zone release");
      case HAS_PRIMARY ->
          new Explanation(
              "the zone is maintained automatically, by transfers from a"
                  + " primary server or as a catalog zone, and cannot be edited");
      case GUARDED -> new Explanation("a change guard protects the records");
      case NOT_ALLOWED -> new Explanation("this identity is not permitted to change the zone");
      case NO_LEADER ->
          new Explanation("there is currently no leader to accept changes", "see swarmctl status");
      case INTERNAL -> new Explanation("internal error on the leader");
      case HEAP_FULL -> new Explanation("a node is low on memory");
      case DISK_FULL ->
          new Explanation("a node's disk is nearly full", "free disk space on the nodes");
      case OVERLOADED -> new Explanation("the cluster is overloaded", "retry later");
      case TOO_LARGE -> new Explanation("the change is too large", "split it into smaller changes");
      case NO_SUCH_SERIAL ->
          new Explanation("the serial is not in the zone's history", "see swarmctl zone history");
      case STALE -> new Explanation("the leader changed before the change was committed", "retry");
      case MOVING ->
          new Explanation(
              "the zone is being moved to another placement group", "retry in a moment");
      case OTHER_GROUP ->
          new Explanation("all zones of one change must be in the same placement group");
      case EXPIRED ->
          new Explanation(
              "the request is too old to check whether it was already applied",
              "see swarmctl zone history, and if the change"
                  + " is missing, repeat the command without --request-id");
      case KIND_UNSPECIFIED, UNRECOGNIZED -> new Explanation("no reason given");
    };
  }
}
