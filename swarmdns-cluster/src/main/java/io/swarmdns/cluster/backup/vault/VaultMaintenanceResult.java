package io.swarmdns.cluster.backup.vault;

import java.time.Instant;

/// The result of the last maintenance run on a node's vault.
///
/// @param scrubbed the time at which all objects were last verified, or [Instant#EPOCH] if they
///   never were
/// @param missing the number of objects that the vault's backups need but that no node has
public record VaultMaintenanceResult(Instant scrubbed, int missing) {
  static final VaultMaintenanceResult UNKNOWN = new VaultMaintenanceResult(Instant.EPOCH, 0);
}
