package io.swarmdns.authority.problem;

import java.util.Map;
import java.util.Optional;

/// The irregular codes of some problems in the documented list `warning_details`. The previous
/// release also uses them in gossip.
final class WarningCodes {
  private static final Map<ProblemKind, String> IRREGULAR =
      Map.of(
          ProblemKind.DISK_FULL, "full",
          ProblemKind.LOST_CHANGES, "lost changes",
          ProblemKind.LOST_CHANGES_EXPORT, "lost changes export",
          ProblemKind.FENCED_LOGS, "fenced logs",
          ProblemKind.ROOT_KEY, "root key",
          ProblemKind.GEO_FILE, "geo file",
          ProblemKind.GEO_MISSING, "geo missing");

  private static final String EDITOR = "editor ";

  private WarningCodes() {}

  static String of(Problem problem) {
    if (problem.is(ProblemKind.EDITOR_STALLED)) {
      return problem.subject().replace("group ", EDITOR);
    }
    return problem.kind().map(IRREGULAR::get).orElse(problem.code());
  }

  /// Accepts regular and irregular codes.
  static Optional<ProblemKind> kind(String code) {
    if (code.startsWith(EDITOR)) {
      return Optional.of(ProblemKind.EDITOR_STALLED);
    }
    if (code.endsWith(" recovered") || code.contains(" left behind")) {
      return Optional.of(ProblemKind.SECOND_CLUSTER);
    }
    return IRREGULAR.entrySet().stream()
        .filter(row -> row.getValue().equals(code))
        .map(Map.Entry::getKey)
        .findFirst()
        .or(() -> ProblemKind.of(code));
  }
}
