package io.swarmdns.cluster.backup.drill;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.vault.ExternalVaults;
import io.swarmdns.cluster.backup.vault.StoredCauses;
import io.swarmdns.proto.BackupDrillOrBuilder;
import io.swarmdns.proto.DrillOrder;
import io.swarmdns.proto.DrilledGroup;
import io.swarmdns.proto.OpenedKey;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// Tests whether the backups can be restored. A separate process selects and replays them exactly
/// as a restore would. If this node holds a placement group, the restored zones are compared with
/// the live zones at the log index where the replay ended.
///
/// The drill restores once from all vaults together, and once from each external vault alone.
///
/// @param groups returns the groups that this node holds, by number
/// @param vault a combined view of all readable vaults
/// @param external the external vaults
/// @param lagMax how long to wait for edits to reach the journal, or this node
public record BackupDrill(
    IntFunction<Optional<GroupContext>> groups,
    Vault vault,
    ExternalVaults external,
    Duration lagMax) {

  /// Restores placement groups, normally in a separate process.
  @FunctionalInterface
  public interface Restorer {
    /// @return the result for each group
    /// @throws IOException if the restore fails
    List<DrilledGroup> restore(Vault vault, DrillOrder order)
        throws IOException, InterruptedException;
  }

  /// Runs the drill.
  ///
  /// @param keys the keys that decrypt the backups
  /// @return the result to record, without the time and the node of the drill
  public io.swarmdns.proto.BackupDrill run(
      Supplier<Settings> cluster, SignerKeys signer, List<OpenedKey> keys, Restorer restorer)
      throws InterruptedException {
    var order = DrillOrder.newBuilder().setSigner(signer).addAllKeys(keys).build();
    var before = cluster.get();
    var outcome = attempt(cluster, order, restorer);
    // A zone that is created, moved or deleted appears to be missing until both journals have the
    // change.
    boolean mayBeTransient =
        !outcome.getFailure().isEmpty()
            && !before.placedZones().equals(cluster.get().placedZones());
    return mayBeTransient ? attempt(cluster, order, restorer) : outcome;
  }

  private io.swarmdns.proto.BackupDrill attempt(
      Supplier<Settings> cluster, DrillOrder order, Restorer restorer) throws InterruptedException {
    var alone = new LinkedHashMap<String, DrillAttempt>();
    try (var together = new DrillAttempt(groups, lagMax)) {
      // All listings precede the slow restores, because the order lacks the keys of later backups.
      together.list(() -> vault, cluster);
      for (String name : external.names()) {
        var attempt = new DrillAttempt(groups, lagMax);
        alone.put(name, attempt);
        attempt.list(() -> external.openAlone(name), cluster);
      }
      var outcome = together.restore(order, restorer).toBuilder();
      for (var entry : alone.entrySet()) {
        String name = entry.getKey();
        var result = entry.getValue().restore(order, restorer);
        outcome
            .addVaultsBuilder()
            .setVault(name)
            .setZones(result.getZones())
            .setUntilMillis(result.getUntilMillis())
            .setFailure(cause(result));
        entry
            .getValue()
            .skipped()
            .forEach(object ->
                outcome.addWarnings("the restore from " + name + " alone skipped " + object));
      }
      summarizeVaults(outcome);
      return outcome.build();
    } finally {
      alone.values().forEach(DrillAttempt::close);
    }
  }

  /// Adds the failed vaults to the field `failure`, which is also known to earlier releases.
  private static void summarizeVaults(io.swarmdns.proto.BackupDrill.Builder outcome) {
    String common = cause(outcome);
    var causes = new ArrayList<String>();
    for (var result : outcome.getVaultsList()) {
      if (!result.getFailure().isEmpty() && !result.getFailure().equals(common)) {
        causes.add("cannot restore from " + result.getVault() + " alone: " + result.getFailure());
      }
    }
    if (!causes.isEmpty()) {
      outcome.setFailure((common.isEmpty() ? "" : common + "; ") + String.join("; ", causes));
    }
  }

  /// Returns an empty string for a good result.
  private static String cause(BackupDrillOrBuilder result) {
    if (result.getFailure().isEmpty() && result.getDifferingCount() > 0) {
      return "the restored data differs for placement groups " + result.getDifferingList();
    }
    return StoredCauses.shorten(result.getFailure());
  }
}
