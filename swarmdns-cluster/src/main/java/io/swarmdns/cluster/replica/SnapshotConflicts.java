package io.swarmdns.cluster.replica;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.proto.BranchPoint;
import io.swarmdns.proto.Lineage;
import io.swarmdns.system.ExceptionText;
import java.io.IOException;
import java.util.Optional;

/// Lists the changes that a leader's snapshot would overwrite. After a disk rollback, the leader
/// may have purged the entries that [DiskRollbackDetector] compares. Thread-safe.
final class SnapshotConflicts implements GroupState.ReplacementCheck {
  private final GroupState state;
  private volatile Export export =
      _ -> {
        throw new IOException("the node is still starting");
      };
  private volatile Optional<String> failure = Optional.empty();

  /// Writes a [LostChangesReport].
  @FunctionalInterface
  interface Export {
    void after(BranchPoint point) throws IOException;
  }

  SnapshotConflicts(GroupState state) {
    this.state = state;
  }

  /// Until this call, a conflicting snapshot is rejected.
  void start(Export next) {
    export = next;
  }

  @Override
  public boolean losesChanges(Lineage snapshot) throws IOException {
    failure = Optional.empty();
    var own = state.lineage();
    long forkIndex = Lineages.forkIndex(own, snapshot);
    // A node that rejoins with its state can be ahead of the snapshot.
    boolean isAhead =
        Lineages.end(own).getIndex() > Lineages.end(snapshot).getIndex()
            && !Lineages.excludes(own, Lineages.end(snapshot));
    if (own.getSpansCount() == 0 || isAhead || !Lineages.excludes(snapshot, Lineages.end(own))) {
      return false;
    }
    try {
      export.after(
          BranchPoint.newBuilder().setTerm(Long.MAX_VALUE).setNextIndex(forkIndex).build());
      return true;
    } catch (IOException e) {
      failure = Optional.of(ExceptionText.of(e));
      throw e;
    }
  }

  /// Returns the reason why the last export failed.
  Optional<String> failure() {
    return failure;
  }
}
