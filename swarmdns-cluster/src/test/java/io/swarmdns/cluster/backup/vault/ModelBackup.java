package io.swarmdns.cluster.backup.vault;

import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.vault.ObjectName;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/// The model's record of a backup that a cluster has made.
///
/// @param stateMillis the time of the saved state
/// @param isRecorded false if the backup failed after it had stored its restore point
/// @param recipients the identities that can decrypt the backup, by number
/// @param objects the restore point and the objects to which it refers
/// @param journal the key of each segment up to the next backup; grows until that backup
record ModelBackup(
    ObjectName point,
    long stateMillis,
    long createdMillis,
    boolean isRecorded,
    NavigableMap<Integer, BackupIdentity> recipients,
    Set<ObjectName> objects,
    Map<ObjectName, ObjectName> journal) {
  boolean isIn(Set<ObjectName> intact) {
    return intact.containsAll(objects)
        && intact.containsAll(journal.keySet())
        && intact.containsAll(journal.values());
  }

  /// Returns the content of the file in a backup of files.
  static String fileContent(long createdMillis) {
    return "saved at " + createdMillis;
  }
}
