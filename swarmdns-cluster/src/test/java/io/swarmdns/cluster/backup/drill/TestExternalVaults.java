package io.swarmdns.cluster.backup.drill;

import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.vault.ExternalVaults;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// External vaults without a node.
public record TestExternalVaults(Map<String, Vault> vaults) implements ExternalVaults {
  @Override
  public List<String> names() {
    return vaults.keySet().stream().sorted().toList();
  }

  @Override
  public Vault openAlone(String name) {
    return Objects.requireNonNull(vaults.get(name));
  }

  @Override
  public Optional<String> problem(String name) {
    return Optional.empty();
  }
}
