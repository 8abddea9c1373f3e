package io.swarmdns.cluster.backup.restore;

import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.EpochKeys;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.TestBackups;
import io.swarmdns.cluster.backup.drill.BackupDrill;
import io.swarmdns.cluster.backup.drill.DrillRestore;
import io.swarmdns.cluster.backup.drill.TestExternalVaults;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.proto.OpenedKey;
import io.swarmdns.zone.store.ZoneStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Restores and drills the backups that [TestBackups#SIGNER] has signed.
public final class RestoreProbe {
  private RestoreProbe() {}

  /// Returns the last byte of the address of `www` in each zone, or -1 if the zone has no such
  /// name.
  public static Map<String, Integer> zones(ZoneStore store) {
    var zones = new TreeMap<String, Integer>();
    store
        .current()
        .zones()
        .forEach(
            zone -> zones.put(zone.id().toString(), ClusterRestoreTest.address(zone.current())));
    return zones;
  }

  public static ClusterRestore open(Vault vault, Epoch epoch, long untilMillis, String... branches)
      throws IOException {
    var keys = EpochKeys.of(epoch.swarm(), Map.of(epoch.id(), epoch.key()));
    var source =
        new GroupBackupReader.Source(
            vault, TestBackups.ALICE.signer(), keys, Optional.empty(), new ArrayList<>());
    return ClusterRestore.open(source, List.of(branches), untilMillis, 0);
  }

  /// Restores the zones like `swarmdnsd restore` without `--incomplete`.
  public static Map<String, Integer> restore(
      Vault vault, Epoch epoch, long untilMillis, String... branches) throws IOException {
    try (var backup = open(vault, epoch, untilMillis, branches)) {
      return restore(backup);
    }
  }

  static Map<String, Integer> restore(ClusterRestore backup) throws IOException {
    var snapshot = new ByteArrayOutputStream();
    if (!backup.missing().isEmpty()) {
      throw new IOException("missing: " + backup.missing());
    }
    backup.writeTo(snapshot);
    try (var restored = new JournalledGroup(0)) {
      restored.state().restore(new ByteArrayInputStream(snapshot.toByteArray()), 1, 1);
      return restored.zones();
    }
  }

  /// Returns whether a drill on a node with this copy of group 0 succeeds.
  @SuppressWarnings("NullAway")
  public // a drill that does not wait uses only the group's state
  static boolean drill(Vault vault, Epoch epoch, JournalledGroup live) throws InterruptedException {
    var group =
        new GroupContext(0, null, live.state(), null, null, null, null, null, null, null, null);
    var key = OpenedKey.newBuilder().setEpoch(epoch.id()).setKey(epoch.key()).build();
    var drill =
        new BackupDrill(
                number -> Optional.of(group).filter(_ -> number == 0),
                vault,
                new TestExternalVaults(Map.of()),
                Duration.ZERO)
            .run(
                live.state()::settings,
                TestBackups.ALICE.signer(),
                List.of(key),
                DrillRestore::run);
    return drill.getFailure().isEmpty() && drill.getDifferingCount() == 0;
  }
}
