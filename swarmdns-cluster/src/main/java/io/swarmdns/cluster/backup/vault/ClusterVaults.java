package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.node.ClusterContext;
import java.util.Map;
import java.util.TreeMap;

/// All vaults that a node can use. Thread-safe.
///
/// @param local this node's vault
/// @param holders the vaults of other nodes, and the external vaults
public record ClusterVaults(ClusterContext context, Vault local, VaultRegistry holders) {
  /// Returns a combined view of the reachable vaults, for use in a single operation.
  public ReachableVaults reachable() {
    JoinedVault.Check check =
        BackupSigners.verificationKeys(context)
            .<JoinedVault.Check>map(ObjectChecks::new)
            .orElse((_, _) -> true);
    return new ReachableVaults(local, this::byHolder, check);
  }

  private Map<String, Vault> byHolder() {
    var all = new TreeMap<String, Vault>(holders.othersByName());
    all.put(context.name(), local);
    return all;
  }
}
