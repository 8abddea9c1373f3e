package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.backup.archive.ObjectChecks;
import io.swarmdns.backup.archive.ObjectOwner;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.proto.KeptBackup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// The backups that a cluster lists for its operators, read as `backup-periods.js` reads them.
record Advertisement(NavigableMap<ObjectName, KeptBackup> kept) {
  /// The moments that can be restored with one backup, including both ends.
  record Period(long fromMillis, long untilMillis) {
    boolean isMoment() {
      return fromMillis == untilMillis;
    }
  }

  static Advertisement of(ModelCluster cluster) throws IOException {
    var vaults =
        new ReachableVaults(
            cluster.vaults.getFirst().vault(),
            cluster::vaultsByName,
            new ObjectChecks(cluster.keys));
    var history = new BackupHistoryReader(cluster.settings.get(), vaults).history();
    // The history has no names, but lists the cluster's undamaged restore points newest first.
    var names = new ArrayList<>(vaults.list(ObjectName.POINTS));
    history.getDamagedList().forEach(damaged -> names.remove(new ObjectName(damaged.getName())));
    names.sort(Comparator.comparingLong(ObjectName::sequence).reversed());
    var kept = new TreeMap<ObjectName, KeptBackup>();
    for (var name : names) {
      if (!ObjectOwner.isForeign(
          name, vaults.read(name, ObjectName.POINT_BYTES_MAX), cluster.keys)) {
        kept.put(name, history.getBackups(kept.size()));
      }
    }
    assertEquals(history.getBackupsCount(), kept.size());
    return new Advertisement(kept);
  }

  boolean isHeld(ModelBackup backup, ModelVault vault) {
    var entry = kept.get(backup.point());
    return entry != null && entry.getHoldersList().contains(vault.name());
  }

  /// Returns the period of a listed backup.
  Period period(ModelBackup backup) {
    var entry = Objects.requireNonNull(kept.get(backup.point()));
    long fromMillis = entry.getTimeMillis();
    var next = kept.higherEntry(backup.point());
    if (next == null || !next.getKey().owner().equals(backup.point().owner())) {
      return new Period(fromMillis, Long.MAX_VALUE);
    }
    long untilMillis = entry.getHasSuccessor() ? next.getValue().getTimeMillis() - 1 : fromMillis;
    return new Period(fromMillis, Math.max(fromMillis, untilMillis));
  }
}
