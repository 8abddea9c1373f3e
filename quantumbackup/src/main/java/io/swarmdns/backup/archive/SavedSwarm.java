package io.swarmdns.backup.archive;

import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.backup.vault.VaultPlace;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// A cluster whose backups were found in the searched vaults.
///
/// @param identity a recipient's identity that trusts this cluster
/// @param vault a combined view of all vaults with this cluster's backups
/// @param until the time of the newest restore point; the journal can contain later edits
public record SavedSwarm(BackupIdentity identity, Vault vault, Instant until) {
  /// Finds the clusters that an identity trusts: the cluster for which the identity was created,
  /// and the clusters restored from that cluster's backups. A cluster without an intact restore
  /// point is omitted, so the last element is not necessarily the latest cluster.
  ///
  /// @throws IOException if a location does not exist, or no backups of these clusters are found
  public static List<SavedSwarm> in(List<VaultPlace> places, BackupIdentity identity)
      throws IOException {
    var saved = new ArrayList<SavedSwarm>();
    for (var cluster : SavedClusters.in(places, identity).trusted()) {
      newest(cluster.vault())
          .ifPresent(time -> saved.add(new SavedSwarm(cluster.identity(), cluster.vault(), time)));
    }
    if (saved.isEmpty()) {
      throw new IOException(places + ": no restore point there passes verification");
    }
    saved.sort(Comparator.comparing(SavedSwarm::until));
    return saved;
  }

  /// Returns the date of the newest restore point that passes verification. Older ones are not
  /// downloaded, because the connection may be slow.
  private static Optional<Instant> newest(JoinedVault vault) throws IOException {
    var points = new ArrayList<>(vault.list(ObjectName.POINTS));
    points.sort(Comparator.comparingLong(ObjectName::sequence).reversed());
    for (var point : points) {
      byte[] bytes = vault.read(point, Integer.MAX_VALUE - 8);
      if (vault.check().isGood(point, bytes)) {
        return Optional.of(
            Instant.ofEpochMilli(new StoredContents().dates(bytes).calendarMillis(point)));
      }
    }
    return Optional.empty();
  }

  /// Returns the cluster's ID in hexadecimal, as shown to users.
  public String id() {
    return HexFormat.of().formatHex(identity.signer().getSwarm().toByteArray());
  }
}
