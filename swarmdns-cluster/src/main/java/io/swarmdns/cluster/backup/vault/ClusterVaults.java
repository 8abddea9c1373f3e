package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.problem.Problem;
import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.vault.JoinedVault;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.cluster.node.ClusterContext;
import io.swarmdns.proto.ClusterProblem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// All vaults that a node can use. Thread-safe.
///
/// @param local this node's vault
/// @param holders the vaults of other nodes, and the external vaults
public record ClusterVaults(ClusterContext context, Vault local, VaultRegistry holders)
    implements ExternalVaults {
  /// Returns a combined view of the reachable vaults, for use in a single operation.
  public ReachableVaults reachable() {
    return new ReachableVaults(local, this::byHolder, check());
  }

  @Override
  public List<String> names() {
    return holders.externalNames();
  }

  @Override
  public Vault openAlone(String name) throws IOException {
    var vault =
        holders.destination(name).orElseThrow(() -> new IOException("the vault does not respond"));
    return new JoinedVault(List.of(vault), check());
  }

  @Override
  public Optional<String> problem(String name) {
    return holders.warnings().stream()
        .filter(problem -> problem.subject().equals("vault " + name))
        .filter(problem -> problem.severity() == ClusterProblem.Severity.CRITICAL)
        .map(Problem::message)
        .findFirst();
  }

  private JoinedVault.Check check() {
    return BackupSigners.verificationKeys(context)
        .<JoinedVault.Check>map(ObjectChecks::new)
        .orElse((_, _) -> true);
  }

  private Map<String, Vault> byHolder() {
    var all = new TreeMap<String, Vault>(holders.othersByName());
    all.put(context.name(), local);
    return all;
  }
}
