package io.swarmdns.cluster.backup;

import java.time.Instant;

/// What a node found when it looked after its vault last.
///
/// @param scrubbed when it read all of it; [Instant#EPOCH] when it never did
/// @param missing objects that its backups take, and that no node has
public record VaultHealth(Instant scrubbed, int missing) {
  static final VaultHealth UNKNOWN = new VaultHealth(Instant.EPOCH, 0);
}
