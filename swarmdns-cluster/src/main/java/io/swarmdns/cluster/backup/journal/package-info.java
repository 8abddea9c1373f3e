/// Saves the committed entries of each placement group between its backups. Start reading at
/// [GroupJournal].
@NullMarked
package io.swarmdns.cluster.backup.journal;

import org.jspecify.annotations.NullMarked;
