/// Tests that the backups can be restored, in a separate process. Start reading at [BackupDrill].
@NullMarked
package io.swarmdns.cluster.backup.drill;

import org.jspecify.annotations.NullMarked;
