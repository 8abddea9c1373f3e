package io.swarmdns.cluster.backup;

import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.node.SwarmParts;
import java.util.Map;
import java.util.TreeMap;

/// All vaults that a node knows. Thread-safe.
///
/// @param own this node's
/// @param holders of the others
public record VaultsTogether(SwarmParts parts, Vault own, BackupHolders holders) {
  /// Those that answer, for one run.
  public AnsweringVaults answering() {
    JoinedVault.Check check =
        BackupSigners.known(parts).<JoinedVault.Check>map(ObjectChecks::new).orElse((_, _) -> true);
    return new AnsweringVaults(own, this::byHolder, check);
  }

  private Map<String, Vault> byHolder() {
    var all = new TreeMap<String, Vault>(holders.othersByName());
    all.put(parts.name(), own);
    return all;
  }
}
