package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.Vault;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/// Provides and caches the epoch keys that are needed to decrypt backups. Not thread-safe.
public final class EpochKeys {
  private final Map<ByteString, Epoch> opened = new HashMap<>();
  private final Source more;
  private boolean hasMetOtherRecipients;

  private interface Source {
    Epoch open(ByteString epoch) throws IOException;
  }

  private EpochKeys(Source more) {
    this.more = more;
  }

  /// Returns a provider that reads keys from a vault and unwraps them with a recipient's identity.
  /// Only keys signed by the cluster that the identity trusts are accepted.
  public static EpochKeys of(Vault vault, BackupIdentity identity) {
    return new EpochKeys(epoch -> Epoch.open(vault, epoch, identity));
  }

  /// Returns a provider for keys that a recipient has already unwrapped elsewhere.
  ///
  /// @param keys the 32-byte keys, by epoch ID
  public static EpochKeys of(ByteString cluster, Map<ByteString, ByteString> keys) {
    var known =
        new EpochKeys(epoch -> {
          throw new IOException(
              "the decryption key for backup epoch " + epoch + " was not provided");
        });
    keys.forEach((id, key) -> known.opened.put(id, new Epoch(cluster, id, key)));
    return known;
  }

  /// Returns the epochs that have been opened so far.
  Collection<Epoch> opened() {
    return opened.values();
  }

  /// Returns whether a requested key was intact, but not wrapped for this recipient.
  public boolean hasMetOtherRecipients() {
    return hasMetOtherRecipients;
  }

  /// Returns the key of an epoch.
  ///
  /// @throws IOException if the key is missing or was not wrapped for this recipient
  public Epoch open(ByteString epoch) throws IOException {
    var known = opened.get(epoch);
    if (known == null) {
      try {
        known = more.open(epoch);
      } catch (OtherRecipientsException e) {
        hasMetOtherRecipients = true;
        throw e;
      }
      opened.put(epoch, known);
    }
    return known;
  }
}
