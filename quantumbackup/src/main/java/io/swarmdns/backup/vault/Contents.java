package io.swarmdns.backup.vault;

import io.swarmdns.proto.Lineage;
import java.io.IOException;
import java.util.List;

/// Finds the objects that a restore point or journal segment refers to, without decrypting
/// anything.
public interface Contents {
  /// The unencrypted metadata of a restore point.
  ///
  /// @param index the index of the last log entry in the backup; the journal continues from there
  /// @param objects the objects that the restore point refers to
  record Point(long index, List<ObjectName> objects) {}

  /// Reads the metadata of a stored restore point.
  ///
  /// @throws IOException if the bytes cannot be parsed
  Point point(byte[] bytes) throws IOException;

  /// Returns the name of the epoch key with which a journal segment is encrypted.
  ///
  /// @param beginning the segment's first [Retention#BEGINNING_BYTES] bytes, or the whole segment
  ///   if it is shorter
  /// @throws IOException if the bytes cannot be parsed
  ObjectName keyOfJournal(byte[] beginning) throws IOException;

  /// Returns the lineage of a restore point or journal segment, which is empty for an unlinked
  /// object.
  ///
  /// @throws IOException if the bytes cannot be parsed
  default Lineage lineage(ObjectName name, byte[] bytes) throws IOException {
    return Lineage.getDefaultInstance();
  }

  /// Returns the dates of a stored restore point.
  default PointDates dates(byte[] point) throws IOException {
    return PointDates.NONE;
  }
}
