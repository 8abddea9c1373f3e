package io.swarmdns.backup.archive;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.Vault;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/// The keys that somebody has to open backups with. Not thread-safe.
public final class EpochKeys {
  private final ByteString cluster;
  private final Map<ByteString, Epoch> opened = new HashMap<>();
  private final Source more;

  private interface Source {
    Epoch open(ByteString epoch) throws IOException;
  }

  private EpochKeys(ByteString cluster, Source more) {
    this.cluster = cluster;
    this.more = more;
  }

  /// Those that a vault has for a recipient, of the swarm that its identity was made for.
  public static EpochKeys of(Vault vault, BackupIdentity identity) {
    var cluster = identity.signer().getSwarm();
    return new EpochKeys(cluster, epoch -> Epoch.open(vault, epoch, identity));
  }

  /// Those that a recipient has opened elsewhere.
  ///
  /// @param keys by the epoch's identity, 32 bytes each
  public static EpochKeys of(ByteString cluster, Map<ByteString, ByteString> keys) {
    var known =
        new EpochKeys(
            cluster,
            epoch -> {
              throw new IOException("the key of epoch " + epoch + " was not given");
            });
    keys.forEach((id, key) -> known.opened.put(id, new Epoch(cluster, id, key)));
    return known;
  }

  ByteString cluster() {
    return cluster;
  }

  /// @throws IOException when it is not there, or not for this recipient
  public Epoch open(ByteString epoch) throws IOException {
    var known = opened.get(epoch);
    if (known == null) {
      known = more.open(epoch);
      opened.put(epoch, known);
    }
    return known;
  }
}
