package io.swarmdns.cluster.backup;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.authority.problem.ProblemKind;
import io.swarmdns.authority.problem.Remedy;
import io.swarmdns.proto.SavedGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Describes a fork that a leader has found in the vaults.
public final class ForkWarning {
  /// A full backup removes the danger at once, but the operator must learn of the lost changes.
  private static final Duration NOTICE = Duration.ofDays(1);

  private ForkWarning() {}

  /// Returns the warning, or an empty result if the fork no longer needs attention.
  public static Optional<Problem> of(int group, SavedGroup.Fork fork, Instant now) {
    if (fork.getSupersedes()) {
      return Optional.of(
          problem(
              group,
              "the vaults contain a recovery of placement group %s that this cluster lacks, so a restore returns the recovered data instead of this cluster's"
                  .formatted(group),
              "Join these nodes to the recovered cluster; if it no longer exists, recover the group again here"));
    }
    if (Instant.ofEpochMilli(fork.getFoundMillis()).plus(NOTICE).isBefore(now)) {
      return Optional.empty();
    }
    return Optional.of(
        problem(
            group,
            "placement group %s was reverted: the vaults contain changes up to %s that this cluster lacks"
                .formatted(group, Instant.ofEpochMilli(fork.getWrittenMillis())),
            "A new full backup supersedes them; swarmctl backup drill shows how to restore them."
                + " If this is unexpected, look for a clone of the cluster that uses the same vaults"));
  }

  private static Problem problem(int group, String message, String remedy) {
    return new Problem(ProblemKind.BACKUP_FORK, message, Remedy.of(remedy)).about("group " + group);
  }
}
