package io.swarmdns.system;

import java.time.Duration;
import java.time.InstantSource;
import java.util.OptionalLong;

/// A node's calendar clock, which may be wrong; see docs/clocks.md. The default methods describe a
/// clock that is always right. Thread-safe.
@FunctionalInterface
public interface NodeClock extends InstantSource {
  /// A clock is in doubt after a step or a downtime of more than this.
  Duration STEP_MAX = Duration.ofHours(1);

  /// A stored time that is further in the future comes from a wrong clock.
  Duration SKEW_MAX = Duration.ofMinutes(10);

  /// Returns the time by which data may be deleted, or empty while the clock is in doubt.
  default OptionalLong trustedMillis() {
    return OptionalLong.of(millis());
  }

  default boolean isInDoubt() {
    return trustedMillis().isEmpty();
  }

  /// Returns the time that the clocks of most reachable nodes have reached, so that one clock that
  /// is ahead has no effect. May block for a few seconds.
  ///
  /// @return empty if fewer than `clocksMin` clocks, including this one, can be read
  default OptionalLong majorityMillis(int clocksMin) {
    return OptionalLong.of(millis());
  }

  /// Returns the clock for intervals inside this process. Its readings must not be stored.
  default InstantSource monotonic() {
    return this;
  }

  /// Returns the clock for the start of a waiting period. It ignores a step back while that step is
  /// in doubt, so that the correction shortens no wait.
  default NodeClock notBehind() {
    return this;
  }
}
