package io.swarmdns.backup.vault;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A vault that can be looked after: [Retention] deletes there what need not be kept any more, and
/// nobody else can.
public abstract sealed class OwnVault implements Vault permits DirectoryVault, S3Vault {
  OwnVault() {}

  /// The first bytes of an object, or all; nothing of them is checked.
  abstract byte[] readPrefix(ObjectName name, int bytesMax) throws IOException;

  /// When an object came, in seconds since 1970.
  ///
  /// @throws java.nio.file.NoSuchFileException when it is not there
  abstract long modifiedSeconds(ObjectName name) throws IOException;

  /// What is locked, or for others to delete, stays.
  abstract void delete(ObjectName name) throws IOException;

  /// A vault of its own within this one.
  ///
  /// @param name letters and digits
  public abstract OwnVault part(String name);

  /// The names of all parts that have something.
  public abstract List<String> parts() throws IOException;

  /// For how long nobody can delete what has come; 0 where nothing is locked.
  long lockSeconds() throws IOException {
    return 0;
  }

  /// What an object was before somebody replaced it, if the vault keeps that.
  ///
  /// @param isGood tells it from what it was replaced with
  Optional<byte[]> readEarlierVersion(ObjectName name, int bytesMax, Predicate<byte[]> isGood)
      throws IOException {
    return Optional.empty();
  }

  /// Deletes what was being written before a time, and never became an object: its writer has died.
  void forgetDrafts(long beforeSeconds) throws IOException {}

  /// Gives up what was damaged and put aside before a time.
  void forgetAside(long beforeSeconds) throws IOException {}
}
