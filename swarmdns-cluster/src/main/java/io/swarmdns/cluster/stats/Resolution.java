package io.swarmdns.cluster.stats;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// The lengths of the buckets of a [Timeline] by their age, in minutes. Each length divides the
/// next larger one, so the buckets of all nodes can be merged without splitting any.
///
/// @param entriesMax the length of each top list in a bucket
public record Resolution(int firstDay, int firstMonth, int older, int entriesMax) {
  public static final Duration RETENTION = Duration.ofDays(400);

  private static final int HOUR = 60;
  private static final int DAY = 24 * HOUR;
  private static final int MONTH = 32 * DAY;
  private static final int LONGEST = 16 * MONTH;

  public static final Resolution FULL = new Resolution(1, HOUR, DAY, 0);

  /// The resolutions after each reduction.
  static final List<Resolution> OF_COUNTS =
      List.of(
          FULL,
          FULL,
          new Resolution(HOUR, DAY, DAY, 0),
          new Resolution(DAY, DAY, MONTH, 0),
          new Resolution(DAY, MONTH, MONTH, 0),
          new Resolution(DAY, LONGEST, LONGEST, 0));

  /// Further reductions drop the lists.
  static final List<Resolution> OF_LISTS =
      List.of(
          new Resolution(HOUR, DAY, MONTH, 25),
          new Resolution(DAY, MONTH, MONTH, 10),
          new Resolution(DAY, MONTH, LONGEST, 5));

  public static int minute(long millis) {
    return (int) TimeUnit.MILLISECONDS.toMinutes(millis);
  }

  public static int floor(int minute, int length) {
    return minute - minute % length;
  }

  /// Returns the length of the buckets at this age.
  public int lengthAt(int ageMinutes) {
    return ageMinutes <= DAY ? firstDay : ageMinutes <= MONTH ? firstMonth : older;
  }

  /// Returns the length of the bucket for a past minute. Only the complete days of a long bucket
  /// are merged into it.
  int lengthFor(int minute, int nowMinute) {
    if (floor(minute, DAY) + DAY <= nowMinute - MONTH) {
      return older;
    }
    int unit = Math.min(firstMonth, DAY);
    return floor(minute, unit) + unit <= nowMinute - DAY ? firstMonth : firstDay;
  }
}
