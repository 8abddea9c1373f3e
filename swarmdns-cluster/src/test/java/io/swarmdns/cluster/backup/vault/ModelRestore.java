package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.swarmdns.backup.archive.FilePoints;
import io.swarmdns.backup.archive.SavedClusters;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.cluster.backup.restore.ClusterRestore;
import io.swarmdns.proto.SignerKeys;
import io.swarmdns.proto.Succession;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The result of a restore that has succeeded, if necessary with `--incomplete`.
///
/// @param cluster the ID of the selected cluster
/// @param untilMillis for each restored placement group, the time that the restore has reported
/// @param incomplete the placement groups for which the restore has reported missing data
/// @param successions the proofs for the heir, if the restore has one
record ModelRestore(
    String cluster,
    Map<Integer, Long> untilMillis,
    Set<Integer> incomplete,
    Map<String, Integer> zones,
    List<Succession> successions) {
  /// The options of `swarmdnsd restore`.
  ///
  /// @param cluster the ID of the cluster, or an empty string to let the restore select one
  record Request(ModelStore from, BackupIdentity identity, String cluster, long untilMillis) {
    SavedClusters.Cluster select() throws IOException {
      return SavedClusters.in(List.of(from.place()), identity).select(cluster);
    }
  }

  /// Follows the steps of `swarmdnsd restore`, and loads the resulting snapshot.
  static ModelRestore run(Request request, Optional<SignerKeys> heir) throws IOException {
    var saved = request.select();
    try (var backup =
            ClusterRestore.open(
                saved.vault(), saved.identity(), request.untilMillis, 0, new ArrayList<>());
        var restored = new JournalledGroup(0)) {
      var untilMillis = new TreeMap<Integer, Long>();
      backup
          .groups()
          .forEach(group -> untilMillis.put(group.number(), group.until().toEpochMilli()));
      var incomplete = new TreeSet<Integer>();
      backup.missing().forEach(missing -> incomplete.add(missing.group()));
      if (heir.isPresent()) {
        backup.addSuccessor(heir.get());
      }
      var snapshot = new ByteArrayOutputStream();
      backup.writeTo(snapshot);
      restored.state().restore(new ByteArrayInputStream(snapshot.toByteArray()), 1, 1);
      var successions = restored.state().settings().backups().backupSuccessions();
      return new ModelRestore(saved.id(), untilMillis, incomplete, restored.zones(), successions);
    }
  }

  /// Follows the steps of `swarmdnsd restore --files`.
  ///
  /// @return the time of the restored backup, after checking its content
  static long runForFiles(Request request, String node) throws IOException {
    var saved = request.select();
    var refused = new ArrayList<String>();
    var newest =
        FilePoints.newest(
            saved.vault(), node, request.untilMillis, saved.identity().signer(), refused);
    if (!refused.isEmpty()) {
      throw new IOException(refused.getFirst());
    }
    var point = newest.orElseThrow(() -> new IOException("no backup of files is old enough"));
    try (var archive = FilePoints.open(saved.vault(), point, saved.identity())) {
      assertEquals(
          ModelBackup.fileContent(point.getTimeMillis()),
          new String(archive.openAll().readAllBytes(), StandardCharsets.UTF_8));
    }
    return point.getTimeMillis();
  }
}
