package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.Vault;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A vault that this node may have to maintain.
sealed interface MaintainedVault {
  /// The name of the node or of the external vault.
  String name();

  /// Returns the other vaults, from which objects can be copied, by name.
  Supplier<Map<String, Vault>> sources();

  /// This node's own vault.
  record Local(String name, DirectoryVault vault, Supplier<Map<String, Vault>> sources)
      implements MaintainedVault {}

  /// A directory or bucket that all nodes share. The leader of group 0 maintains it.
  ///
  /// @param isUsable false while the vault's [VaultCheck] fails, which then reports the cause. The
  ///   maintenance continues, because a full vault needs pruning
  record External(
      ExternalVault vault, BooleanSupplier isUsable, Supplier<Map<String, Vault>> sources)
      implements MaintainedVault {
    @Override
    public String name() {
      return vault.name();
    }
  }
}
