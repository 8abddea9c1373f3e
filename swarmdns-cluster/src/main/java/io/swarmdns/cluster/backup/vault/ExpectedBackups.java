package io.swarmdns.cluster.backup.vault;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.SavedJournal;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The backups that a vault must have, according to the cluster's settings.
///
/// @param newest the newest restore point of each placement group and of each node's files, with
///   the log index up to which its journal is saved
/// @param requests the number of requested backups
record ExpectedBackups(Map<ObjectName, Long> newest, int requests) {
  /// An external vault must have every backup. A node must have the backups that list it as a
  /// holder.
  static ExpectedBackups of(Settings settings, MaintainedVault vault) {
    Predicate<SavedGroup> isHeld =
        saved ->
            saved.getSequence() > 0
                && (vault instanceof MaintainedVault.External
                    || saved.getNodesList().contains(vault.name()));
    var progress = settings.backups();
    var newest = new TreeMap<ObjectName, Long>();
    progress
        .savedGroups()
        .forEach((group, saved) -> {
          if (isHeld.test(saved)) {
            newest.put(
                ObjectName.ofPoint(group, saved.getSequence()),
                progress.savedJournal(group).map(ExpectedBackups::lastIndex).orElse(0L));
          }
        });
    for (String node : settings.nodes().keySet()) {
      progress
          .savedFiles(node)
          .filter(isHeld)
          .ifPresent(saved -> newest.put(ObjectName.ofFiles(node, saved.getSequence()), 0L));
    }
    return new ExpectedBackups(newest, settings.backupsRequested());
  }

  /// A linked segment ends before the log's internal entries.
  private static long lastIndex(SavedJournal journal) {
    return journal.hasPosition() ? journal.getPosition().getIndex() : journal.getIndex();
  }

  /// Returns whether a restore point has the same owner as one of the newest backups.
  boolean hasOwnerOf(ObjectName point) {
    return newest.keySet().stream().anyMatch(name -> name.owner().equals(point.owner()));
  }

  /// Returns whether a backup was made or requested since `earlier`. The growth of the journals
  /// does not count.
  boolean differsFrom(ExpectedBackups earlier) {
    return requests != earlier.requests || !newest.keySet().equals(earlier.newest.keySet());
  }
}
