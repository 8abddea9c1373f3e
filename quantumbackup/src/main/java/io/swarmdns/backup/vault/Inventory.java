package io.swarmdns.backup.vault;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The objects of one cluster in a vault, from a listing without errors. [Retention] deletes no
/// other object.
public interface Inventory extends BranchFinder.SegmentReader {
  /// Returns the readable restore points.
  List<RestorePoint> points();

  /// Returns the journal segments that a restore can use.
  List<ObjectName> segments();

  /// Returns whether the vault has all objects of a restore point, and none is known to be damaged.
  boolean isComplete(RestorePoint point);

  /// Returns the objects with a prefix, except for signed objects that may belong to another
  /// cluster.
  List<ObjectName> owned(String start);

  /// Returns the name of the key that a journal segment needs, or empty if the segment is damaged.
  ///
  /// @throws IOException if the segment cannot be read
  Optional<ObjectName> keyOf(ObjectName segment) throws IOException;

  /// Returns whether some restore points are damaged or unreadable. They could need any object.
  boolean hasUnknownPoints();

  /// Returns whether some journal segments are damaged or unreadable. They could need any key.
  boolean hasUnknownSegments();

  /// Returns whether another cluster writes to the same place.
  boolean isShared();
}
