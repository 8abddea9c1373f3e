/// The vaults that store backups: on this node, on other nodes, and in external directories and
/// buckets. Copies, checks and prunes their contents. Start reading at [VaultRegistry].
@NullMarked
package io.swarmdns.cluster.backup.vault;

import org.jspecify.annotations.NullMarked;
