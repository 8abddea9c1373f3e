package io.swarmdns.backup.vault;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// A vault's retention policy. The newest restore point of each placement group is always kept.
///
/// @param all how long everything is kept, so that any moment in this period can be restored
/// @param daily how long the last restore point of each day is kept
/// @param weekly how long the last restore point of each week is kept
/// @param monthly how long the last restore point of each 30 days is kept
public record Keeping(Duration all, Duration daily, Duration weekly, Duration monthly) {
  private static final long DAY_SECONDS = 86_400;

  /// Returns a label for the retention period that contains a restore point. Of the restore points
  /// with the same label, only the newest is kept.
  ///
  /// @return the label, or an empty string if the restore point is older than all retention periods
  String period(long sequence, long dateSeconds, long ageSeconds) {
    if (ageSeconds < all.toSeconds()) {
      return "point " + sequence;
    }
    if (ageSeconds < daily.toSeconds()) {
      return label(1, sequence, dateSeconds);
    }
    if (ageSeconds < weekly.toSeconds()) {
      return label(7, sequence, dateSeconds);
    }
    return ageSeconds < monthly.toSeconds() ? label(30, sequence, dateSeconds) : "";
  }

  /// The sequence number only rises, so a new restore point with an old date displaces no old one.
  private static String label(int days, long sequence, long dateSeconds) {
    long length = days * DAY_SECONDS;
    return days + " " + sequence / length + " " + dateSeconds / length;
  }

  /// Returns the age at which only the newest restore point is kept.
  public Duration longest() {
    return Collections.max(List.of(all, daily, weekly, monthly));
  }
}
