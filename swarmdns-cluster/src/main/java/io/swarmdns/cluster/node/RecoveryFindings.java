package io.swarmdns.cluster.node;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.cluster.recovery.DuplicateNodeMonitor;
import io.swarmdns.cluster.recovery.RecoveryMonitor;
import io.swarmdns.cluster.replica.LocalGroups;
import io.swarmdns.cluster.replica.LostChangesReport;
import io.swarmdns.cluster.storage.ClusterFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The problems that a node's recovery monitors have found. Thread-safe.
public final class RecoveryFindings {
  private final RecoveryMonitor recovery;
  private final DuplicateNodeMonitor duplicates;
  private final LocalGroups groups;
  private final ClusterFiles files;

  RecoveryFindings(
      RecoveryMonitor recovery,
      DuplicateNodeMonitor duplicates,
      LocalGroups groups,
      ClusterFiles files) {
    this.recovery = recovery;
    this.duplicates = duplicates;
    this.groups = groups;
    this.files = files;
  }

  /// The address of a second process that has recently authenticated as this node.
  public Optional<String> recentDuplicate() {
    return duplicates.recentDuplicate();
  }

  /// Returns the warnings about a second cluster that a recovery has created.
  public List<Problem> secondCluster() {
    return recovery.warnings();
  }

  /// Returns the reason why this node cannot write a report of lost changes at present.
  public Optional<String> exportFailure() {
    return recovery
        .failure()
        .or(() ->
            groups.all().stream()
                .flatMap(held -> held.group().exportFailure().stream())
                .findFirst());
  }

  /// The reports of changes that the cluster has lost after a disk rollback or a recovery.
  public List<Path> lostChanges() {
    return LostChangesReport.reports(files.lostChanges());
  }
}
