/// Schedules the backups of the cluster's state and of local files. The leader of each placement
/// group creates the group's backups, and copies them to several vaults. Start reading at
/// [BackupScheduler].
@NullMarked
package io.swarmdns.cluster.backup;

import org.jspecify.annotations.NullMarked;
