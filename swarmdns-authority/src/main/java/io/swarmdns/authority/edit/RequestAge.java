package io.swarmdns.authority.edit;

import io.swarmdns.authority.state.ZoneMessages;
import io.swarmdns.proto.Refused;
import java.time.Instant;
import java.util.Optional;

/// Decides by its age whether a request that is not known may be done. One that is older than what
/// is remembered of requests may have been done before, and doing it again would undo newer edits.
///
/// Clients' clocks are wrong. One that is ahead would make an old request look young later on, so
/// that it is refused at once; within [#CLOCK_SKEW_MAX_MILLIS] it is let pass, and counted on when
/// requests are old. So whatever a clock says, nothing is done twice.
public final class RequestAge {
  /// How far a client's clock may be ahead. Short: a swarm that makes 20,000 edits a second
  /// remembers them for 5 seconds, and what is sent within these has to count as young.
  static final long CLOCK_SKEW_MAX_MILLIS = 2_000;

  private RequestAge() {}

  /// Why a request that is not known is not done; empty: it may be.
  ///
  /// @param madeMillis by the client's clock; 0: not told
  /// @param forgottenUntilMillis until when requests have been done that may be forgotten
  /// @param nowMillis by this node's clock
  public static Optional<Refused> rejection(
      long madeMillis, long forgottenUntilMillis, long nowMillis) {
    if (madeMillis == 0) {
      return Optional.empty();
    }
    if (madeMillis < 0 || madeMillis > nowMillis + CLOCK_SKEW_MAX_MILLIS) {
      return refused(
          "the request was made in the future, at "
              + Instant.ofEpochMilli(madeMillis)
              + " by its client's clock; here it is "
              + Instant.ofEpochMilli(nowMillis),
          nowMillis);
    }
    // A leader whose clock was ahead leaves times behind that say nothing about what is asked now.
    boolean canTell = forgottenUntilMillis <= nowMillis;
    return canTell && madeMillis <= forgottenUntilMillis + CLOCK_SKEW_MAX_MILLIS
        ? refused(
            "the request is of "
                + Instant.ofEpochMilli(madeMillis)
                + ", and may have been done: what was done before "
                + Instant.ofEpochMilli(forgottenUntilMillis)
                + " is not remembered",
            nowMillis)
        : Optional.empty();
  }

  private static Optional<Refused> refused(String problem, long nowMillis) {
    return Optional.of(
        ZoneMessages.refused(Refused.Kind.EXPIRED, Optional.empty(), problem).toBuilder()
            .setNowMillis(nowMillis)
            .build());
  }
}
