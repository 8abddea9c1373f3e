package io.swarmdns.backup.vault;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A store for backup objects, which are written once and never modified. Implementations are
/// thread-safe, and their methods block.
public interface Vault {
  /// Returns the sorted names of the objects with a prefix.
  ///
  /// @param start the prefix, such as `points/` or `journal/3/`; empty for all objects
  List<ObjectName> list(String start) throws IOException;

  boolean has(ObjectName name) throws IOException;

  /// Returns whether an object exists and matches the hash in its name. The hash is checked only if
  /// that is possible without transferring the object.
  default boolean hasWhole(ObjectName name) throws IOException {
    return has(name);
  }

  /// Returns the given objects that the vault does not have, in the given order.
  default List<ObjectName> lacking(Collection<ObjectName> objects) throws IOException {
    var lacking = new ArrayList<ObjectName>();
    for (ObjectName name : objects) {
      if (!has(name)) {
        lacking.add(name);
      }
    }
    return lacking;
  }

  /// Reads a whole object, and verifies it if its name contains a hash.
  ///
  /// @throws java.nio.file.NoSuchFileException if the object does not exist
  /// @throws IOException if the hash does not match, or the object is larger than `bytesMax`
  byte[] read(ObjectName name, int bytesMax) throws IOException;

  /// Reads the newest intact earlier version of an overwritten object, if the vault keeps versions.
  ///
  /// @param isGood tests whether a version is the intact original
  default Optional<byte[]> readEarlierVersion(
      ObjectName name, int bytesMax, Predicate<byte[]> isGood) throws IOException {
    return Optional.empty();
  }

  /// Stores an object. The object is durable when this method returns.
  ///
  /// @return true if the object is new, false if it already existed
  /// @throws IOException if a different object has this name, or the write fails
  boolean put(ObjectName name, byte[] bytes) throws IOException;
}
