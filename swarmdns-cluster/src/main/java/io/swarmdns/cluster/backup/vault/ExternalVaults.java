package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.vault.Vault;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The external vaults in a node's configuration, including the unreachable ones.
public interface ExternalVaults {
  List<String> names();

  /// Opens this cluster's backups in one vault as a restore would, without any other copy.
  Vault openAlone(String name) throws IOException;

  /// Describes the problem that this node currently has with a vault.
  Optional<String> problem(String name);
}
