package io.swarmdns.bench.cluster;

import io.swarmdns.proto.Committed;
import io.swarmdns.proto.Refused;

/// The result of one attempt to submit an edit.
public sealed interface AttemptResult {
  /// The edit is durable on a majority of the voters.
  ///
  /// @param committedNanos the time from sending the edit until its commit was reported
  /// @param liveNanos the time from sending the edit until all live nodes served it, or -1 if the
  ///   client did not wait for that
  record Done(Committed commit, long committedNanos, long liveNanos) implements AttemptResult {
    /// Returns the edit's index in the replicated log.
    public long index() {
      return commit.getIndex();
    }
  }

  /// The edit was rejected and had no effect.
  record Rejected(Refused refused) implements AttemptResult {
    /// Returns whether the reason for the rejection is temporary, so that a retry can succeed.
    boolean isTransient() {
      return switch (refused.getKind()) {
        case NO_LEADER, OVERLOADED, STALE, MOVING, DISK_FULL -> true;
        default -> false;
      };
    }
  }

  /// The outcome is unknown: the edit might already be committed, might be committed later, or
  /// might be lost. The client must resend the request with the same request ID.
  record Unknown(String why) implements AttemptResult {}
}
