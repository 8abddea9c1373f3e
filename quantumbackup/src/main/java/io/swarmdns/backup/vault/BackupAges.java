package io.swarmdns.backup.vault;

import io.swarmdns.system.TrustedTime;
import java.time.Duration;
import java.util.function.LongBinaryOperator;

/// The time scale on which backups age. An instance needs a [TrustedTime], so that no backup
/// expires while the clock is in doubt.
public final class BackupAges {
  /// The scale of a policy that keeps every backup, and therefore needs no current time.
  static final BackupAges TIMELESS = new BackupAges(0, 0, (_, calendarMillis) -> calendarMillis);

  private static final long SKEW_MAX_SECONDS = Duration.ofHours(1).toSeconds();

  private final long nowSeconds;
  private final long calendarSeconds;
  private final LongBinaryOperator createdMillis;

  /// @param nowMillis the current time on this scale
  /// @param calendar the current time by the local clock
  /// @param createdMillis converts a restore point's retention time and calendar time to this scale
  public BackupAges(long nowMillis, TrustedTime calendar, LongBinaryOperator createdMillis) {
    this(nowMillis / 1000, calendar.millis() / 1000, createdMillis);
  }

  private BackupAges(long nowSeconds, long calendarSeconds, LongBinaryOperator createdMillis) {
    this.nowSeconds = nowSeconds;
    this.calendarSeconds = calendarSeconds;
    this.createdMillis = createdMillis;
  }

  /// Returns the current time on this scale.
  public long nowSeconds() {
    return nowSeconds;
  }

  /// Other nodes control the scale, so it can only make a restore point younger than its date. The
  /// exception is a date in the future.
  long createdSeconds(ObjectName point, PointDates dates) {
    long dateMillis = dates.calendarMillis(point);
    long created = createdMillis.applyAsLong(dates.retentionMillis(), dateMillis) / 1000;
    long ageByDate = calendarSeconds - dateMillis / 1000;
    return ageByDate < -SKEW_MAX_SECONDS ? created : Math.max(created, nowSeconds - ageByDate);
  }
}
