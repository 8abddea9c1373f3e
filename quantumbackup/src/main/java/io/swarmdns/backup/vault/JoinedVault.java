package io.swarmdns.backup.vault;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// A read-only view of several vaults. If an object is missing or damaged in one vault, it is read
/// from another vault, or from an earlier version of the object.
///
/// @param vaults at least one vault
/// @param check verifies the objects whose names contain no hash
public record JoinedVault(List<Vault> vaults, Check check) implements Vault {
  /// Verifies an object that was read from a vault.
  @FunctionalInterface
  public interface Check {
    boolean isGood(ObjectName name, byte[] bytes);

    /// Returns whether an object that is not good belongs to another cluster.
    default boolean isForeign(ObjectName name, byte[] bytes) {
      return false;
    }
  }

  public JoinedVault {
    vaults = List.copyOf(vaults);
  }

  @Override
  public List<ObjectName> list(String start) throws IOException {
    var all = new TreeSet<ObjectName>();
    for (var vault : vaults) {
      all.addAll(vault.list(start));
    }
    return List.copyOf(all);
  }

  @Override
  public boolean has(ObjectName name) throws IOException {
    return isInAny(vault -> vault.has(name));
  }

  @Override
  public boolean hasWhole(ObjectName name) throws IOException {
    return isInAny(vault -> vault.hasWhole(name));
  }

  @FunctionalInterface
  private interface Presence {
    boolean isIn(Vault vault) throws IOException;
  }

  /// The error of one vault matters only if no other vault has the object.
  private boolean isInAny(Presence object) throws IOException {
    IOException failure = null;
    for (var vault : vaults) {
      try {
        if (object.isIn(vault)) {
          return true;
        }
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return false;
  }

  /// Returns the first intact copy of an object. If all copies fail verification, returns the last
  /// one, so that the caller can report the specific error. Another cluster's object with the same
  /// name never hides a damaged or unreadable copy.
  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    IOException failure = null;
    byte[] bad = null;
    byte[] foreign = null;
    for (var vault : vaults) {
      try {
        byte[] bytes = vault.read(name, bytesMax);
        if (check.isGood(name, bytes)) {
          return bytes;
        }
        if (check.isForeign(name, bytes)) {
          foreign = bytes;
        } else {
          bad = bytes;
        }
      } catch (NoSuchFileException e) {
        // Try the next vault.
      } catch (IOException e) {
        failure = e;
      }
    }
    for (var vault : vaults) {
      var earlier = readEarlier(vault, name, bytesMax);
      if (earlier.isPresent()) {
        return earlier.get();
      }
    }
    if (bad != null) {
      return bad;
    }
    if (failure != null) {
      throw failure;
    }
    if (foreign == null) {
      throw new NoSuchFileException(name.text());
    }
    return foreign;
  }

  /// Returns an intact earlier version of an object that was overwritten with invalid data.
  private Optional<byte[]> readEarlier(Vault vault, ObjectName name, int bytesMax) {
    try {
      return vault.readEarlierVersion(name, bytesMax, bytes -> check.isGood(name, bytes));
    } catch (IOException e) {
      return Optional.empty(); // the error of the current version is reported
    }
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    throw new IOException("a combined view of several vaults is read-only");
  }
}
