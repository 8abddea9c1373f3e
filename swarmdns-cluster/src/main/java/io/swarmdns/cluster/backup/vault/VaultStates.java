package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.backup.care.VaultVerifier;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.RetentionPolicy;
import io.swarmdns.proto.VaultState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Derives the [VaultState] of a vault from a verification, and the problem from that state. All
/// methods are pure functions.
final class VaultStates {
  /// Limits each list of restore points, because every node stores the state. Sixteen groups with
  /// the default retention have fewer than half as many backups.
  private static final int POINTS_MAX = 2_000;

  private VaultStates() {}

  /// @param policy the policy of the verification, or empty if it had none
  static VaultState.Builder next(
      VaultState last,
      VaultVerifier.Report report,
      ExpectedBackups expected,
      Optional<RetentionPolicy> policy) {
    var losses = new ArrayList<>(report.losses());
    var newest = new HashSet<>(expected.newest().keySet());
    newest.addAll(report.strayPoints());
    losses.sort(Comparator.comparing(loss -> !newest.contains(loss.point())));
    var next = last.toBuilder().clearLost().clearCause().clearGaps().clearRenewals().clearFailure();
    next.setNewestLost(!losses.isEmpty() && newest.contains(losses.getFirst().point()));
    losses.stream().limit(POINTS_MAX).forEach(loss -> next.addLost(loss.point().text()));
    report.gaps().stream().limit(POINTS_MAX).forEach(point -> next.addGaps(point.text()));
    for (var loss : losses) {
      if (loss.needsNewBackup() && expected.newest().containsKey(loss.point())) {
        next.addRenewals(loss.point().text());
      }
    }
    if (losses.isEmpty()) {
      next.clearAsked();
    } else {
      next.setCause(StoredCauses.shorten(losses.getFirst().causes().getFirst()));
    }
    var known = Set.copyOf(last.getLostList());
    if (losses.stream()
        .anyMatch(loss ->
            !known.contains(loss.point().text()) && !report.expired().contains(loss.point()))) {
      next.setAsked(expected.requests() + 1);
    }
    next.setVerified(true);
    return next.setOutdatedSinceMillis(
        outdatedSinceMillis(report, expected, policy.orElse(RetentionPolicy.KEEP_ALL)));
  }

  static VaultState failed(VaultState last, String cause) {
    return last.toBuilder().setFailure(StoredCauses.shorten(cause)).build();
  }

  /// The newest backup of a group is kept at any age, but has no deleted zone until the group
  /// changes.
  private static long outdatedSinceMillis(
      VaultVerifier.Report report, ExpectedBackups expected, RetentionPolicy policy) {
    return report.retained().stream()
        .filter(point -> !point.name().isOfFiles() && expected.hasOwnerOf(point.name()))
        .filter(
            point -> expected.newest().getOrDefault(point.name(), Long.MAX_VALUE) > point.index())
        .mapToLong(point ->
            point.dates().retentionMillis() != 0
                ? point.dates().retentionMillis()
                : policy.createdSeconds(point) * 1000)
        .min()
        .orElse(0);
  }

  /// The loss of a newest backup lasts until a repair or the next backup has been verified. The
  /// loss of an older backup cannot be undone, so the next requested backup acknowledges it.
  static Optional<Problem> problem(
      VaultState state, MaintainedVault vault, ExpectedBackups expected) {
    boolean isLocal = vault instanceof MaintainedVault.Local;
    String place = isLocal ? "on this node" : "in vault " + vault.name();
    Problem problem;
    if (state.getNewestLost()) {
      problem =
          new Problem(
              isLocal ? ProblemKind.VAULT : ProblemKind.VAULT_INCOMPLETE,
              "the newest backup of %s %s cannot be restored: %s"
                  .formatted(owner(new ObjectName(state.getLost(0))), place, state.getCause()));
    } else if (state.getLostCount() > 0 && expected.requests() < state.getAsked()) {
      String backups =
          state.getLostCount() == 1 ? "an older backup" : state.getLostCount() + " older backups";
      problem =
          new Problem(
              ProblemKind.BACKUP_LOST,
              "%s %s cannot be restored; for %s, %s"
                  .formatted(backups, place, state.getLost(0), state.getCause()));
    } else {
      return Optional.empty();
    }
    return Optional.of(isLocal ? problem : problem.about("vault " + vault.name()));
  }

  private static String owner(ObjectName point) {
    return point.isOfFiles()
        ? "the files of node " + point.owner().substring(point.owner().indexOf('-') + 1)
        : "placement group " + point.owner();
  }
}
