package io.swarmdns.system;

import java.time.Instant;

/// A reading of a clock that was not in doubt. Code that deletes data by its age takes this type,
/// which only [NodeClock#trustedTime] creates. The reading stays valid if the clock steps later,
/// because that time has really been reached. Immutable.
public final class TrustedTime {
  private final long millis;

  TrustedTime(long millis) {
    this.millis = millis;
  }

  /// Returns the milliseconds since the epoch.
  public long millis() {
    return millis;
  }

  @Override
  public String toString() {
    return Instant.ofEpochMilli(millis).toString();
  }
}
