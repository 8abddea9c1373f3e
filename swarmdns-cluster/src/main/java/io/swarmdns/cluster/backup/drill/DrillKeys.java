package io.swarmdns.cluster.backup.drill;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.restore.ZoneBackupReader;
import io.swarmdns.proto.OpenedKey;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.system.ExceptionText;
import io.swarmdns.system.ShellCommand;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Selects the epoch keys for a drill of a vault. The client decrypts the keys from any copy, but a
/// real restore must find each key in the vault from which it restores.
public record DrillKeys(Vault vault, SignerKeys signer) {

  /// Returns the epochs that a restore of the newest state needs. Reads the data of the newest
  /// backups, because a restore replaces a damaged backup with an older one of another epoch.
  public Set<ByteString> needed() throws IOException {
    return epochs(new ReadableObjects(vault));
  }

  /// Like [#needed], but assumes that every listed object is intact.
  public Set<ByteString> neededIfIntact() throws IOException {
    return epochs(vault);
  }

  private Set<ByteString> epochs(Vault view) throws IOException {
    return new ZoneBackupReader(view, signer, List.of(), _ -> {}).epochs(Long.MAX_VALUE);
  }

  /// Returns the client's keys of which the vault has an intact copy.
  EpochKeys stored(List<OpenedKey> opened) {
    var keys = new HashMap<ByteString, ByteString>();
    for (var key : opened) {
      if (fault(key.getEpoch()).isEmpty()) {
        keys.put(key.getEpoch(), key.getKey());
      }
    }
    return EpochKeys.of(signer.getSwarm(), keys);
  }

  /// Replaces the failure of a restore with its cause, if that cause is an unusable key.
  IOException explain(IOException failure, List<OpenedKey> opened) {
    try {
      for (var epoch : neededIfIntact()) {
        var fault = fault(epoch);
        if (fault.isPresent()) {
          return new IOException(fault.get(), failure);
        }
        if (opened.stream().noneMatch(key -> key.getEpoch().equals(epoch))) {
          return new IOException(
              "swarmctl did not decrypt the epoch key "
                  + ShellCommand.word(ObjectName.ofKey(epoch))
                  + ", which the restore needs",
              failure);
        }
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return failure;
  }

  private Optional<String> fault(ByteString epoch) {
    var name = ObjectName.ofKey(epoch);
    try {
      return new ObjectChecks(signer).isGood(name, vault.read(name, ObjectName.OBJECT_BYTES_MAX))
          ? Optional.empty()
          : Optional.of("the epoch key " + name + " is damaged");
    } catch (IOException e) {
      return Optional.of("cannot read an epoch key: " + ExceptionText.of(e));
    }
  }

  /// A view in which an object counts as present only if it can be read. After a read error, the
  /// drill therefore receives more keys, and reports the error if it persists.
  private record ReadableObjects(Vault vault) implements Vault {
    @Override
    public List<ObjectName> list(String start) throws IOException {
      return vault.list(start);
    }

    @Override
    public boolean has(ObjectName name) {
      try {
        var _ = vault.read(name, ObjectName.OBJECT_BYTES_MAX);
        return true;
      } catch (IOException _) {
        return false;
      }
    }

    @Override
    public byte[] read(ObjectName name, int bytesMax) throws IOException {
      return vault.read(name, bytesMax);
    }

    @Override
    public boolean put(ObjectName name, byte[] bytes) throws IOException {
      throw new IOException("a backup drill cannot write to the vault");
    }
  }
}
