package io.swarmdns.backup.vault;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/// The retention periods, together with the current time.
public record RetentionPolicy(Keeping keeping, BackupAges ages) {
  /// Keeps every backup, whatever its date is.
  public static final RetentionPolicy KEEP_ALL =
      new RetentionPolicy(
          new Keeping(
              Duration.ofSeconds(Long.MAX_VALUE), Duration.ZERO, Duration.ZERO, Duration.ZERO),
          BackupAges.TIMELESS);

  /// Returns the creation time of a restore point on the scale of [BackupAges].
  public long createdSeconds(RestorePoint point) {
    return ages.createdSeconds(point.name(), point.dates());
  }

  /// Selects the restore points to keep. The newest one of each owner is always kept.
  ///
  /// A backup has the current state until its successor is created, and ages from that time.
  /// Otherwise the first change of a quiet group would expire the only backup of the former state.
  Set<ObjectName> select(Collection<RestorePoint> points) {
    var kept = new HashSet<ObjectName>();
    RestorePoint newer = null;
    String newerPeriod = "";
    for (var point :
        points.stream().sorted(Comparator.comparing(RestorePoint::name).reversed()).toList()) {
      var successor =
          newer != null && newer.name().owner().equals(point.name().owner()) ? newer : point;
      long ageSeconds =
          ages.nowSeconds() - Math.max(createdSeconds(point), createdSeconds(successor));
      long dateSeconds = point.dates().calendarMillis(point.name()) / 1000;
      String period = keeping.period(point.name().sequence(), dateSeconds, ageSeconds);
      boolean isNewest = successor.equals(point);
      if (isNewest || (!period.isEmpty() && !period.equals(newerPeriod))) {
        kept.add(point.name());
      }
      newer = point;
      newerPeriod = period;
    }
    return kept;
  }
}
