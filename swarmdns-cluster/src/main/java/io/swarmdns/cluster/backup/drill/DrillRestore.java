package io.swarmdns.cluster.backup.drill;

import io.swarmdns.authority.settings.Settings;
import io.swarmdns.backup.vault.Lineages;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.restore.ClusterHistory;
import io.swarmdns.cluster.backup.restore.GroupBackupReader;
import io.swarmdns.cluster.backup.restore.MissingBackupData;
import io.swarmdns.cluster.backup.restore.RestoreSerials;
import io.swarmdns.proto.DrillOrder;
import io.swarmdns.proto.DrilledGroup;
import io.swarmdns.zone.name.ZoneId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The restoring side of a [BackupDrill]. Reads every record of a backup, and writes nothing.
public final class DrillRestore {
  private DrillRestore() {}

  /// Selects, replays and checks the backups as a `ClusterRestore` does, but keeps only one group
  /// in memory at a time.
  ///
  /// @throws IOException if a restore would fail, or would require `--incomplete`
  public static List<DrilledGroup> run(Vault vault, DrillOrder order) throws IOException {
    var keys = new DrillKeys(vault, order.getSigner());
    var source =
        new GroupBackupReader.Source(
            vault,
            order.getSigner(),
            keys.stored(order.getKeysList()),
            Optional.empty(),
            new ArrayList<>());
    try {
      return restore(source);
    } catch (IOException e) {
      throw keys.explain(e, order.getKeysList());
    }
  }

  private static List<DrilledGroup> restore(GroupBackupReader.Source source) throws IOException {
    var results = new ArrayList<DrilledGroup>();
    var groups = new ArrayList<GroupBackupReader>();
    var zones = new HashSet<ZoneId>();
    var settings = new ArrayList<Settings>();
    var histories = new ClusterHistory(source, List.of(), Long.MAX_VALUE);
    histories.restore(history -> {
      try (var group =
          GroupBackupReader.open(source, history, Long.MAX_VALUE, new RestoreSerials(0))) {
        settings.add(group.state().settings());
        groups.add(group);
        zones.addAll(group.state().zones());
        results.add(result(group));
        return group.completeSettings();
      }
    });
    results.set(
        0,
        results.getFirst().toBuilder()
            .addAllWarnings(histories.warnings())
            .addAllSkipped(source.problems())
            .build());
    var missing = MissingBackupData.find(settings.getFirst(), groups, Set.of(), zones);
    if (!missing.isEmpty()) {
      throw new IOException(
          "missing from the reachable vaults: "
              + missing
              + source.problems().stream()
                  .findFirst()
                  .map(first -> "; skipped: " + first)
                  .orElse(""));
    }
    return results;
  }

  private static DrilledGroup result(GroupBackupReader group) throws IOException {
    var state = group.state();
    return DrilledGroup.newBuilder()
        .setGroup(group.number())
        .setIndex(state.position().index())
        .setPosition(Lineages.end(state.lineage()))
        .setZones(state.zones().size())
        .setDigest(state.digest())
        .setUntilMillis(group.untilMillis())
        .build();
  }
}
