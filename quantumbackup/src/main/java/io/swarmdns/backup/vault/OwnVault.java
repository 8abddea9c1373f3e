package io.swarmdns.backup.vault;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.NavigableMap;

/// A vault that this process accesses directly and maintains. Its delete operations are
/// package-private, so that only [Retention] removes objects through this type.
public abstract sealed class OwnVault implements Vault permits DirectoryVault, S3Vault {
  /// The result of [#lockSeconds] if the credentials may not read the lock period.
  public static final long UNKNOWN_LOCK = -1;

  OwnVault() {}

  /// Lists all objects with their attributes.
  public abstract NavigableMap<ObjectName, ListedObject> listAll() throws IOException;

  /// Opens an object without verifying its content. The stream can end early without an error.
  ///
  /// @throws java.nio.file.NoSuchFileException if the object does not exist
  /// @throws java.nio.file.AccessDeniedException if the store refuses to supply the object
  public abstract InputStream open(ObjectName name) throws IOException;

  /// Overwrites a damaged object with a verified copy. After a failure, the object is unchanged.
  public abstract void replace(ObjectName name, byte[] bytes) throws IOException;

  /// Returns the time at which an object was stored, in seconds since 1970.
  ///
  /// @throws java.nio.file.NoSuchFileException if the object does not exist
  abstract long modifiedSeconds(ObjectName name) throws IOException;

  /// Returns the current time by the clock of [#modifiedSeconds].
  abstract long nowSeconds() throws IOException;

  /// Deletes an object, unless it is locked.
  ///
  /// @return false if the object is locked
  abstract boolean tryDelete(ObjectName name) throws IOException;

  /// Returns a sub-vault: a separate vault inside this one.
  ///
  /// @param name the sub-vault's name, consisting of letters and digits
  public abstract OwnVault part(String name);

  /// Returns the names of the existing sub-vaults.
  public abstract List<String> parts() throws IOException;

  /// Returns how long a new object is locked against deletion, in seconds, or 0 if objects are not
  /// locked.
  public long lockSeconds() throws IOException {
    return 0;
  }

  /// Verifies that a new object would be accepted, without storing one.
  public void checkWritable() throws IOException {}

  /// Whether an object is protected against deletion.
  public enum LockStatus {
    LOCKED,
    UNLOCKED,
    /// The credentials may not read the lock.
    UNKNOWN
  }

  /// @throws java.nio.file.NoSuchFileException if a bucket lacks the object
  public LockStatus lockStatus(ObjectName name) throws IOException {
    return LockStatus.UNLOCKED;
  }

  /// Deletes unfinished objects that were last written before the given time. Their writers are
  /// assumed to have crashed.
  void forgetDrafts(long beforeSeconds) throws IOException {}

  /// Deletes damaged objects that were quarantined before the given time.
  void forgetAside(long beforeSeconds) throws IOException {}
}
