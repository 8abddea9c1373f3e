package io.swarmdns.backup.vault;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Several vaults read as one: what one of them lacks, or has damaged, another may have, or it may
/// have been there before.
///
/// @param vaults at least one
/// @param check tells whether an object is what its name says, where a hash does not
public record JoinedVault(List<Vault> vaults, Check check) implements Vault {
  /// Looks at what came out of a vault.
  @FunctionalInterface
  public interface Check {
    boolean isGood(ObjectName name, byte[] bytes);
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
    for (var vault : vaults) {
      if (vault.has(name)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean hasWhole(ObjectName name) throws IOException {
    for (var vault : vaults) {
      if (vault.hasWhole(name)) {
        return true;
      }
    }
    return false;
  }

  /// Where none is good, the last of the bad ones, so that the reader says what is wrong.
  @Override
  public byte[] read(ObjectName name, int bytesMax) throws IOException {
    IOException failure = new NoSuchFileException(name.text());
    byte[] bad = null;
    for (var vault : vaults) {
      try {
        byte[] bytes = vault.read(name, bytesMax);
        if (check.isGood(name, bytes)) {
          return bytes;
        }
        bad = bytes;
      } catch (NoSuchFileException e) {
        // the next one may have it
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
    if (bad == null) {
      throw failure;
    }
    return bad;
  }

  /// What was there before somebody replaced it with what is not good.
  private Optional<byte[]> readEarlier(Vault vault, ObjectName name, int bytesMax) {
    if (!(vault instanceof OwnVault own)) {
      return Optional.empty();
    }
    try {
      return own.readEarlierVersion(name, bytesMax, bytes -> check.isGood(name, bytes));
    } catch (IOException e) {
      return Optional.empty(); // what is wrong with the newest one is told
    }
  }

  @Override
  public boolean put(ObjectName name, byte[] bytes) throws IOException {
    throw new IOException("vaults that are read together are not written");
  }
}
