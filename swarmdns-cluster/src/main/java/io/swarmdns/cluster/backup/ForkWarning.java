package io.swarmdns.cluster.backup;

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
  public static Optional<String> of(int group, SavedGroup.Fork fork, Instant now) {
    if (fork.getSupersedes()) {
      return Optional.of(
          "the vaults contain a recovery of placement group "
              + group
              + " that this cluster lacks, so a restore returns the recovered data instead of this cluster's."
              + " Join these nodes to the recovered cluster; if it no longer exists, recover the group again here");
    }
    if (Instant.ofEpochMilli(fork.getFoundMillis()).plus(NOTICE).isBefore(now)) {
      return Optional.empty();
    }
    return Optional.of(
        "placement group "
            + group
            + " was reverted: the vaults contain changes up to "
            + Instant.ofEpochMilli(fork.getWrittenMillis())
            + " that this cluster lacks. A new full backup supersedes them; swarmctl backup drill shows how to restore them."
            + " If this is unexpected, look for a clone of the cluster that uses the same vaults");
  }
}
