package io.swarmdns.backup.vault;

import io.swarmdns.proto.Lineage;
import java.util.Collection;
import java.util.List;

/// The unencrypted metadata by which retention judges a restore point.
///
/// @param index the index of the last log entry in the backup; the journal continues from there
/// @param objects the objects to which the restore point refers
public record RestorePoint(
    ObjectName name, long index, Lineage lineage, PointDates dates, List<ObjectName> objects) {
  /// Divides the restore points and journal segments of one owner into branches, starting with the
  /// branch that a restore prefers.
  public static List<Branch> branches(
      Collection<RestorePoint> points,
      List<ObjectName> segments,
      BranchFinder.SegmentReader reader) {
    var finder = new BranchFinder(segments, reader);
    points.forEach(point -> finder.addPoint(point.name, point.index, point.lineage, point.dates));
    return finder.find();
  }
}
