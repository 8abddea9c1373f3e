package io.swarmdns.cluster.backup.restore;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.AmbiguousHistoryException;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.vault.Branch;
import io.swarmdns.cluster.backup.vault.VaultService;
import io.swarmdns.proto.BackupPoint;
import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Combines the histories of the placement groups for a restore or drill. A reverted machine can
/// hold several groups, and each group's vault objects show only that group's fork. Not
/// thread-safe.
public final class ClusterHistory {
  /// The order of two leaders' times is unknown if they differ by less than this.
  private static final long CLOCK_TOLERANCE_MILLIS = 5_000;

  private final List<GroupHistory> histories;
  private final Set<Integer> intactGroups;
  private final List<String> warnings = new ArrayList<>();

  /// Restores one group.
  @FunctionalInterface
  public interface Restorer {
    /// Returns the group's settings, or an empty result if they may be incomplete.
    Optional<Settings> restore(GroupHistory history) throws IOException;
  }

  /// Selects the history of each group. Groups whose first backup is later than `untilMillis` are
  /// omitted.
  public ClusterHistory(GroupBackupReader.Source source, List<String> branches, long untilMillis)
      throws IOException {
    var selected =
        GroupHistory.select(source.vault(), source.signer(), branches, source.problems());
    histories = new ArrayList<>(selected.values());
    intactGroups = Set.copyOf(selected.keySet());
    var oldest =
        histories.stream()
            .flatMap(history -> history.points().stream())
            .mapToLong(BackupPoint::getTimeMillis)
            .min();
    histories.removeIf(
        history -> !history.points().isEmpty() && history.pointsUntil(untilMillis).isEmpty());
    if (histories.isEmpty()) {
      throw new IOException(
          oldest.isPresent()
              ? "no backup is old enough: the oldest backup was made at "
                  + Instant.ofEpochMilli(oldest.getAsLong())
              : "no backup was found for the cluster that this backup key belongs to");
    }
  }

  /// Restores the groups that belong to the history of group 0, in the order of their numbers.
  ///
  /// @throws AmbiguousHistoryException if the groups may belong to different histories
  public void restore(Restorer restorer) throws IOException {
    var first = histories.getFirst();
    var settings = restorer.restore(first);
    if (first.group() == 0 && settings.isPresent()) {
      omitAbandonedGroups(first, settings.get());
    }
    if (histories.stream().allMatch(history -> history.selection().isEmpty())) {
      requireConsistent();
    }
    for (var history : histories.subList(1, histories.size())) {
      var _ = restorer.restore(history);
    }
    histories.forEach(history -> warnings.addAll(history.warnings()));
  }

  /// Returns the groups that have an intact restore point, even if [#restore] omits them.
  Set<Integer> intactGroups() {
    return intactGroups;
  }

  /// Describes the branches and groups that [#restore] has omitted.
  public List<String> warnings() {
    return warnings;
  }

  /// Groups are never removed. A group that group 0 does not list was therefore created in another
  /// branch, or after group 0 was last saved.
  private void omitAbandonedGroups(GroupHistory root, Settings cluster)
      throws AmbiguousHistoryException {
    for (var history : List.copyOf(histories)) {
      if (history.group() == 0
          || !history.selection().isEmpty()
          || cluster.groups().containsKey(history.group())) {
        continue;
      }
      if (isAbandoned(history, root)) {
        histories.remove(history);
        warnings.add(
            "placement group %d is omitted, because it was created in another branch of the cluster's history; to restore its zones too, add %s"
                .formatted(history.group(), optionsToInclude(history)));
      } else {
        warnings.add(
            "placement group %d is restored, although the last saved settings do not list it. Check its zones: either the group is new, or a reverted disk has undone its creation"
                .formatted(history.group()));
      }
    }
  }

  private boolean isAbandoned(GroupHistory unlisted, GroupHistory root)
      throws AmbiguousHistoryException {
    var branch = root.branch();
    long createdMillis =
        unlisted.branch().spans().values().stream()
            .mapToLong(Lineage.Span::getFirstTimeMillis)
            .min()
            .orElse(Long.MAX_VALUE);
    if (createdMillis == Long.MAX_VALUE) {
      return false; // unlinked objects do not record when the group was created
    }
    long forkMillis =
        reverts(root).stream()
            .mapToLong(Branch.Revert::beforeMillis)
            .reduce(branch.recovery().getTimeMillis(), Math::max);
    if (!branch.equals(root.branches().getFirst())
        || createdMillis < forkMillis - CLOCK_TOLERANCE_MILLIS
        || createdMillis < branch.endMillis() - VaultService.CLOCK_SKEW_MAX.toMillis()) {
      return true;
    }
    boolean isUncertain =
        root.others().stream()
            .anyMatch(other ->
                createdMillis < Math.max(forkMillis, other.endMillis()) + CLOCK_TOLERANCE_MILLIS);
    if (isUncertain && root.selection().isEmpty()) {
      throw new AmbiguousHistoryException(
          unlisted.group(),
          "it may have been created in either branch of the cluster's history. To restore its zones, add %s. To omit them, add only %s"
              .formatted(optionsToInclude(unlisted), branchOptions()));
    }
    return isUncertain;
  }

  private String optionsToInclude(GroupHistory unlisted) {
    return (branchOptions() + " --branch " + unlisted.branch().id()).strip();
  }

  /// Until a reverted group writes to the vaults, its abandoned branch looks like its only history.
  private void requireConsistent() throws AmbiguousHistoryException {
    for (var reverted : histories) {
      for (var revert : reverts(reverted)) {
        for (var history : histories) {
          if (history.group() != reverted.group() && mayBeAbandoned(history, revert)) {
            throw new AmbiguousHistoryException(
                history.group(),
                "it was not backed up after placement group %d was reverted, so its last changes may have been undone too. To restore them anyway, add %s%s"
                    .formatted(reverted.group(), branchOptions(), untilAdvice(revert)));
          }
        }
      }
    }
  }

  private static String untilAdvice(Branch.Revert revert) {
    return revert.afterMillis() == 0
        ? ""
        : ". To restore the state before the fork, also add --until "
            + Instant.ofEpochMilli(revert.afterMillis());
  }

  private String branchOptions() {
    return histories.stream()
        .filter(history -> history.branches().size() > 1)
        .map(history -> "--branch " + history.branch().id())
        .collect(Collectors.joining(" "));
  }

  private static List<Branch.Revert> reverts(GroupHistory history) {
    return history.others().stream()
        .flatMap(other -> history.branch().revertOf(other).stream())
        .toList();
  }

  private static boolean mayBeAbandoned(GroupHistory history, Branch.Revert revert) {
    return revert.contains(history.branch().tip().getTimeMillis())
        && revert.contains(history.branch().endMillis())
        && reverts(history).stream()
            .noneMatch(own -> own.beforeMillis() > revert.abandonedMillis());
  }
}
