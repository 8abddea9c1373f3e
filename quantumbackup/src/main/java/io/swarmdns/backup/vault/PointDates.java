package io.swarmdns.backup.vault;

import io.swarmdns.proto.BackupPoint;

/// The times at which a restore point was created. Its sequence number only orders it.
///
/// @param createdMillis the calendar time, or 0 if the sequence number is that time
/// @param retentionMillis the cluster's retention time, or 0 if the cluster had none
public record PointDates(long createdMillis, long retentionMillis) {
  public static final PointDates NONE = new PointDates(0, 0);

  public static PointDates of(BackupPoint point) {
    return new PointDates(point.getCreatedMillis(), point.getRetentionMillis());
  }

  /// Returns the calendar time of the restore point with these dates.
  public long calendarMillis(ObjectName point) {
    return createdMillis == 0 ? point.sequence() * 1000 : createdMillis;
  }

  public BackupPoint.Builder addTo(BackupPoint.Builder point) {
    return point.setCreatedMillis(createdMillis).setRetentionMillis(retentionMillis);
  }
}
