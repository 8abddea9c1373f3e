package io.swarmdns.testkit.time;

import io.swarmdns.system.NodeClock;
import io.swarmdns.system.TrustedTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;

/// A node clock for tests, simulations and benchmarks. It is never in doubt, even after a step, and
/// its source also serves as the monotonic clock and as the clock of all other nodes.
public class AlwaysTrustedClock implements NodeClock {
  private final InstantSource source;

  public AlwaysTrustedClock(InstantSource source) {
    this.source = source;
  }

  /// Returns the reading of a trusted clock that shows the given time.
  public static TrustedTime trustedAt(long millis) {
    var clock = new AlwaysTrustedClock(InstantSource.fixed(Instant.ofEpochMilli(millis)));
    return clock.trustedTime().orElseThrow();
  }

  @Override
  public Instant instant() {
    return source.instant();
  }

  @Override
  public OptionalLong checkedMillis() {
    return OptionalLong.of(millis());
  }

  @Override
  public OptionalLong majorityMillis(int clocksMin) {
    return OptionalLong.of(millis());
  }

  @Override
  public InstantSource monotonic() {
    return source;
  }

  @Override
  public NodeClock notBehind() {
    return this;
  }
}
