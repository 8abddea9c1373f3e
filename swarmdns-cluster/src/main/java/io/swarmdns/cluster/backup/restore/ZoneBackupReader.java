package io.swarmdns.cluster.backup.restore;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.restore.RecoverySerials;
import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.archive.GroupHistory;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/// Reads single zones from the backups of a running cluster. The caller supplies the decryption
/// keys, because nodes do not have them.
///
/// @param vault the vault that contains the backups
/// @param signer the keys that verify the backups
/// @param branches the IDs of the branches that the operator has selected
/// @param warnings receives a sentence for each other branch and each gap in a journal, before the
///   zone is read
public record ZoneBackupReader(
    Vault vault, SignerKeys signer, List<String> branches, Consumer<String> warnings) {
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
    // An ambiguous history is reported by the restore or drill that follows. The preferred branches
    // always supply serials.
    for (var ids : new HashSet<>(List.of(branches, List.<String>of()))) {
      for (var history : GroupHistory.read(vault, signer, ids, new ArrayList<>()).values()) {
        epochs.addAll(history.epochs(untilMillis));
      }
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
    try (var state = ClusterRestore.open(source, branches, untilMillis, untilMillis)) {
      state.forks().forEach(warnings);
      state.gaps(zone).forEach(gap -> warnings.accept("missing from the reachable vaults: " + gap));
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
