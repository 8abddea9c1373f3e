package io.swarmdns.backup.vault;

import io.swarmdns.testkit.time.AlwaysTrustedClock;

/// Creates retention policies for tests.
public final class TestRetention {
  private TestRetention() {}

  /// Returns a policy by which backups age with the calendar.
  public static RetentionPolicy at(long nowSeconds, Keeping keeping) {
    var now = AlwaysTrustedClock.trustedAt(nowSeconds * 1000);
    return new RetentionPolicy(keeping, new BackupAges(now.millis(), now, (_, date) -> date));
  }
}
