package io.swarmdns.backup.vault;

import java.util.Set;

/// The attributes that a vault's listing reports for an object.
///
/// @param modifiedMillis the time of the last write, by the vault's clock
/// @param storageClass the S3 storage class; empty in a directory
/// @param isHidden whether the object was deleted from a bucket that still has an earlier version
public record ListedObject(long size, long modifiedMillis, String storageClass, boolean isHidden) {
  private static final Set<String> ARCHIVE_CLASSES = Set.of("GLACIER", "DEEP_ARCHIVE", "ARCHIVE");

  public ListedObject(long size, long modifiedMillis, String storageClass) {
    this(size, modifiedMillis, storageClass, false);
  }

  ListedObject hidden() {
    return new ListedObject(size, modifiedMillis, storageClass, true);
  }

  /// Returns whether the store normally refuses to read the object without a prior retrieval.
  public boolean isArchived() {
    return ARCHIVE_CLASSES.contains(storageClass);
  }
}
