package io.swarmdns.admin.backup;

import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.vault.ExternalVaults;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The external vaults of a test node, which has none.
public final class NoExternalVaults implements ExternalVaults {
  @Override
  public List<String> names() {
    return List.of();
  }

  @Override
  public Vault openAlone(String name) throws IOException {
    throw new IOException("vault " + name + " is not configured");
  }

  @Override
  public Optional<String> problem(String name) {
    return Optional.empty();
  }
}
