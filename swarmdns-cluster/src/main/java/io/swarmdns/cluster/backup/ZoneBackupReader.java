package io.swarmdns.cluster.backup;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.state.RecoverySerials;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.Journal;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/// Reads single zones from the backups of a running cluster. The caller supplies the decryption
/// keys, because nodes do not have them.
///
/// @param vault the vault that contains the backups
/// @param signer the keys that verify the backups
public record ZoneBackupReader(Vault vault, SignerKeys signer) {
  /// Receives a restored zone.
  @FunctionalInterface
  public interface Reader {
    /// @param zone the restored zone, valid only during this call
    /// @param serial the highest serial that the zone is known to have had
    /// @param settings the cluster's settings at the same point in time
    void read(ZoneVersion zone, int serial, Settings settings)
        throws IOException, InterruptedException;
  }

  /// Returns the IDs of the encryption keys (epochs) that are needed to read a zone as of
  /// `untilMillis`.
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
      epochs.add(group.getFirst().getEpoch()); // the newest backup supplies later serials
      epochs.addAll(Journal.epochs(vault, newest.getGroup(), newest.getIndex()));
    }
    return epochs;
  }

  /// Reads a zone as of `untilMillis`, and passes the zone to `reader`.
  ///
  /// @param keys the decryption keys, by epoch ID
  /// @return whether the zone existed at that time
  /// @throws IOException if the backup cannot be read
  public boolean read(
      ZoneId zone, long untilMillis, Map<ByteString, ByteString> keys, Reader reader)
      throws IOException, InterruptedException {
    return read(zone, untilMillis, keys, ClusterRestore.Found::serial, reader);
  }

  /// Reads the newest state of a zone that was lost with its placement group. The reader receives a
  /// serial that is higher than any serial published after the backup.
  ///
  /// @return whether the backup contains the zone
  public boolean readLost(
      ZoneId zone, RecoverySerials serials, Map<ByteString, ByteString> keys, Reader reader)
      throws IOException, InterruptedException {
    return read(
        zone,
        Long.MAX_VALUE,
        keys,
        found -> serials.above(found.serial(), found.group().position().timeMillis()),
        reader);
  }

  private boolean read(
      ZoneId zone,
      long untilMillis,
      Map<ByteString, ByteString> keys,
      ToIntFunction<ClusterRestore.Found> serial,
      Reader reader)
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
        reader.read(held.get(), serial.applyAsInt(found.get()), state.restoredSettings());
        return true;
      }
    }
  }
}
