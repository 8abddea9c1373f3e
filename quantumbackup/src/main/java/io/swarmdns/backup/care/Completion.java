package io.swarmdns.backup.care;

import io.swarmdns.backup.vault.BackupAges;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Keeping;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.RetentionPolicy;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.proto.SignerKeys;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Fetches a vault's missing objects from other vaults.
///
/// Objects that fail verification are rejected. If a forged restore point were accepted, the
/// retention policy could keep the forgery and delete a genuine restore point too early.
public final class Completion {
  private final DirectoryVault vault;
  private final Inspector inspector;
  private final CopySources sources;

  /// Prepares to complete `vault`.
  ///
  /// @param others the vaults that may have the missing objects
  /// @param signer the cluster's public signing keys
  public Completion(
      DirectoryVault vault, List<? extends Vault> others, SignerKeys signer, Pace pace) {
    this.vault = vault;
    inspector = new Inspector(vault, signer, pace);
    sources = new CopySources(signer, pace);
    var byName = new LinkedHashMap<String, Vault>();
    others.forEach(other -> byName.put(Integer.toString(byName.size()), other));
    sources.use(byName);
  }

  /// Fetches the missing objects that the vault's restore points refer to, and replacements for
  /// quarantined objects.
  ///
  /// @return the objects that no other vault could provide
  /// @throws io.swarmdns.backup.vault.VaultFullException if the vault has no space for the objects
  public List<ObjectName> mend() throws IOException, InterruptedException {
    var repair = new Repair(vault, inspector.readChanges(), sources, Set.of());
    for (ObjectName name : vault.aside()) {
      var _ = repair.obtain(name);
    }
    repair.completeExisting();
    requireWritten(repair);
    return List.copyOf(repair.failures().keySet());
  }

  /// Fetches a placement group's older backups, which were made before this vault began to receive
  /// that group's backups. Fetches only the restore points that the retention policy keeps, and
  /// their journal segments.
  ///
  /// @return the number of restore points fetched
  /// @throws io.swarmdns.backup.vault.VaultFullException if the vault has no space for the objects
  public int inherit(int group, Keeping keeping, long nowSeconds)
      throws IOException, InterruptedException {
    Predicate<ObjectName> isOfGroup = name -> name.text().startsWith(ObjectName.points(group));
    var repair = new Repair(vault, inspector.readChanges(), sources, Set.of());
    var points =
        repair.knownPoints(isOfGroup).values().stream()
            .map(Verdict.Point::metadata)
            .filter(point -> isOfGroup.test(point.name()))
            .toList();
    var _ =
        repair.addRetained(
            points, isOfGroup, new RetentionPolicy(keeping, BackupAges.byCalendar(nowSeconds)));
    requireWritten(repair);
    return (int) repair.stored().stream().filter(ObjectName::isPoint).count();
  }

  private static void requireWritten(Repair repair) throws IOException {
    var failure = repair.writeFailure();
    if (failure.isPresent()) {
      throw failure.get();
    }
  }
}
