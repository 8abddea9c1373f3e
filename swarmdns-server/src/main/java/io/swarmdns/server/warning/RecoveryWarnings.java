package io.swarmdns.server.warning;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.cluster.node.RecoveryFindings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Warnings about cloned disks, and about changes that a disk rollback or a recovery has lost.
public final class RecoveryWarnings {
  private RecoveryWarnings() {}

  /// Returns the problems that recoveries, copied disks and lost changes have caused on a node.
  public static List<Problem> of(RecoveryFindings findings) {
    var problems = new ArrayList<>(findings.secondCluster());
    findings.exportFailure().map(RecoveryWarnings::ofExportFailure).ifPresent(problems::add);
    findings.recentDuplicate().map(RecoveryWarnings::ofDuplicate).ifPresent(problems::add);
    ofLostChanges(findings.lostChanges()).ifPresent(problems::add);
    return problems;
  }

  /// @param address the address of a second process that has authenticated as this node
  public static Problem ofDuplicate(String address) {
    return new Problem(
        ProblemKind.DUPLICATE,
        "a second process at "
            + address
            + " has tried to run as the same node, using a copy of the node's disk");
  }

  public static Problem ofExportFailure(String reason) {
    return new Problem(
        ProblemKind.LOST_CHANGES_EXPORT,
        "cannot save the list of changes that only this node has: " + reason);
  }

  /// @param directory the directory for the logs of placement groups that were set aside
  public static Optional<Problem> ofFencedLogs(Path directory) {
    var logs = directory.toFile().list();
    return logs == null || logs.length == 0
        ? Optional.empty()
        : Optional.of(
            new Problem(
                ProblemKind.FENCED_LOGS,
                "former logs of placement groups are kept in " + directory));
  }

  /// @param reports files that list lost changes
  public static Optional<Problem> ofLostChanges(List<Path> reports) {
    return reports.stream()
        .findFirst()
        .map(first ->
            new Problem(
                ProblemKind.LOST_CHANGES,
                "the cluster has lost committed changes in a recovery or a disk rollback. They are listed in "
                    + (reports.size() == 1 ? first : first.getParent())));
  }
}
