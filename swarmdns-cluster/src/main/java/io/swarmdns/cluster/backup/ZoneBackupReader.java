package io.swarmdns.cluster.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Single zones out of the backups of a swarm that lives. Who asks has the keys: nodes have none.
///
/// @param vault where the backups are
/// @param signer whose backups are believed
public record ZoneBackupReader(Vault vault, SignerKeys signer) {
  /// Takes a zone.
  @FunctionalInterface
  public interface Reader {
    /// @param zone for as long as this runs
    /// @param serial the highest that the zone is known to have had
    void read(ZoneVersion zone, int serial) throws IOException, InterruptedException;
  }

  /// The epochs whose keys it takes to read a zone as it was then.
  public Set<ByteString> epochs(long untilMillis) throws IOException {
    Set<ByteString> epochs = new LinkedHashSet<>();
    var points = ClusterRestore.points(vault, signer, untilMillis, new ArrayList<>());
    for (var group : points.values()) {
      var newest =
          group.stream()
              .filter(point -> point.getTimeMillis() <= untilMillis)
              .findFirst()
              .orElseThrow();
      epochs.add(newest.getEpoch());
      epochs.add(group.getFirst().getEpoch()); // tells later serials
      epochs.addAll(Journal.epochs(vault, newest.getGroup(), newest.getIndex()));
    }
    return epochs;
  }

  /// Hands over a zone as it was.
  ///
  /// @param keys of epochs, by their identities
  /// @return whether there was one
  /// @throws IOException when it cannot be read
  public boolean read(
      DomainName zone, long untilMillis, Map<ByteString, ByteString> keys, Reader reader)
      throws IOException, InterruptedException {
    var source =
        new GroupBackupReader.Source(
            vault,
            signer,
            EpochKeys.of(signer.getSwarm(), keys),
            Optional.of(zone),
            new ArrayList<>());
    try (var state = ClusterRestore.open(source, untilMillis, untilMillis)) {
      var found = state.find(zone);
      if (found.isEmpty()) {
        return false;
      }
      try (var held = found.get().group().lease(zone).orElseThrow()) {
        reader.read(held.get(), found.get().serial());
        return true;
      }
    }
  }
}
