package io.swarmdns.system;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;

/// A node's calendar clock, which may be wrong; see docs/clocks.md. It is the only source of
/// [TrustedTime]. Thread-safe.
public interface NodeClock extends InstantSource {
  /// A clock is in doubt after a step or a downtime of more than this.
  Duration STEP_MAX = Duration.ofHours(1);

  /// A stored time that is further in the future comes from a wrong clock.
  Duration SKEW_MAX = Duration.ofMinutes(10);

  /// Returns the time by which data may be deleted, or empty while the clock is in doubt.
  default Optional<TrustedTime> trustedTime() {
    var millis = checkedMillis();
    return millis.isPresent() ? Optional.of(new TrustedTime(millis.getAsLong())) : Optional.empty();
  }

  default boolean isInDoubt() {
    return checkedMillis().isEmpty();
  }

  /// Reads the clock and checks that same reading. Callers use [#trustedTime] instead.
  ///
  /// @return empty while the clock is in doubt
  OptionalLong checkedMillis();

  /// Returns the time that the clocks of most reachable nodes have reached, so that one clock that
  /// is ahead has no effect. May block for a few seconds.
  ///
  /// @return empty if fewer than `clocksMin` clocks, including this one, can be read
  OptionalLong majorityMillis(int clocksMin);

  /// Returns the clock for intervals inside this process. Its readings must not be stored.
  InstantSource monotonic();

  /// Returns the clock for the start of a waiting period. It ignores a step back while that step is
  /// in doubt, so that the correction shortens no wait.
  NodeClock notBehind();
}
