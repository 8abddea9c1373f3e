package io.swarmdns.backup.vault;

import java.time.Duration;
import java.util.function.LongBinaryOperator;

/// The time scale on which backups age.
///
/// @param nowSeconds the current time on this scale
/// @param calendarSeconds the current time by the local clock
/// @param createdMillis converts a restore point's retention time and calendar time to this scale
public record BackupAges(long nowSeconds, long calendarSeconds, LongBinaryOperator createdMillis) {
  private static final long SKEW_MAX_SECONDS = Duration.ofHours(1).toSeconds();

  public static BackupAges byCalendar(long nowSeconds) {
    return new BackupAges(nowSeconds, nowSeconds, (_, calendarMillis) -> calendarMillis);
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
