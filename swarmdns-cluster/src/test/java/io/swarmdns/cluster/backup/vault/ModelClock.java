package io.swarmdns.cluster.backup.vault;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// The clock of all clusters and stores in [VaultModelTest]. One thread advances it.
final class ModelClock implements InstantSource {
  private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");

  void advance(Duration duration) {
    now = now.plus(duration);
  }

  /// Advances the clock, so that no two events have the same second, and returns the new time.
  long tickMillis() {
    advance(Duration.ofSeconds(1));
    return millis();
  }

  @Override
  public Instant instant() {
    return now;
  }
}
