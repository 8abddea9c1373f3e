package io.swarmdns.cluster.backup;

import io.swarmdns.backup.vault.Branch;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.proto.Lineage;
import io.swarmdns.proto.SavedGroup;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Compares a leader's history with the vaults. If the vaults have a longer or different history,
/// the placement group was reverted, and a full backup must supersede that history.
///
/// @param lineage supplies the leader's current lineage
record ForkDetector(Supplier<Lineage> lineage, SpanStarter spans, InstantSource clock) {
  /// Starts a new span of the history.
  @FunctionalInterface
  interface SpanStarter {
    /// Returns when a majority has committed the span's first entry, and this node has applied it.
    ///
    /// @throws IOException if that fails, or this node is no longer the leader
    void start() throws IOException, InterruptedException;
  }

  /// Returns the fork that the next backup must record, or `known` if there is no new fork.
  ///
  /// @param branches the group's branches, starting with the preferred one
  SavedGroup.Fork check(List<Branch> branches, SavedGroup.Fork known)
      throws IOException, InterruptedException {
    if (lineage.get().getSpansCount() > 0 && find(branches, known).equals(known)) {
      return known;
    }
    // A deposed leader also finds a longer history, but cannot commit. The new entry also starts
    // a separate branch, even if the group has not changed since it was reverted.
    spans.start();
    return find(branches, known);
  }

  /// Discards a known fork if the branch that superseded this history no longer exists.
  ///
  /// @param branches the branches of all vaults
  SavedGroup.Fork withoutDeletedRecovery(List<Branch> branches, SavedGroup.Fork known) {
    long recoveryMillis = lineage.get().getRecovery().getTimeMillis();
    boolean isDeleted =
        known.getSupersedes()
            && branches.stream()
                .noneMatch(branch -> branch.recovery().getTimeMillis() > recoveryMillis);
    return isDeleted ? SavedGroup.Fork.getDefaultInstance() : known;
  }

  private SavedGroup.Fork find(List<Branch> branches, SavedGroup.Fork known) {
    var own = lineage.get();
    long recoveryMillis = own.getRecovery().getTimeMillis();
    var others = new ArrayList<>(branches);
    branches.stream()
        .filter(branch -> !Lineages.excludes(own, branch.tip()))
        .findFirst()
        .ifPresent(others::remove);
    others.removeIf(branch -> branch.recovery().getTimeMillis() < recoveryMillis); // fenced
    if (others.isEmpty()) {
      boolean isOvertaken = known.getSupersedes() && recoveryMillis > known.getFoundMillis();
      return isOvertaken ? SavedGroup.Fork.getDefaultInstance() : known;
    }
    boolean supersedes = others.getFirst().recovery().getTimeMillis() > recoveryMillis;
    long writtenMillis = others.getFirst().writtenMillis();
    // No further backup could prevail over a later recovery.
    boolean isNew = supersedes ? !known.getSupersedes() : writtenMillis > known.getWrittenMillis();
    return isNew
        ? SavedGroup.Fork.newBuilder()
            .setWrittenMillis(writtenMillis)
            .setFoundMillis(clock.millis())
            .setSupersedes(supersedes)
            .build()
        : known;
  }

  /// Returns the lowest sequence number with which a backup is later than everything in the vaults.
  long sequenceMin(List<Branch> branches) {
    return branches.stream().mapToLong(branch -> branch.writtenMillis() / 1000 + 1).max().orElse(0);
  }
}
