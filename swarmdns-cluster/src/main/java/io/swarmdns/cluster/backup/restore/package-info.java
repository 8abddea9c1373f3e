/// Restores a whole cluster or single zones from backups and journals. Start reading at
/// [ClusterRestore].
@NullMarked
package io.swarmdns.cluster.backup.restore;

import org.jspecify.annotations.NullMarked;
