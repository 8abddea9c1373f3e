package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.ObjectName;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks the results of restores against the model.
final class RestoreInvariants {
  private final List<ModelCluster> clusters;
  private final Random random;

  /// Restores are the expensive part of a seed, so none is repeated on unchanged objects.
  private final Set<Checked> checked = new HashSet<>();

  private record Checked(
      Map<String, ByteString> objects, ObjectName point, long millis, Extent extent) {}

  /// The data of a placement group that a restore must find.
  private enum Extent {
    /// The restore may report that later changes are missing.
    BACKUP,
    COMPLETE
  }

  RestoreInvariants(List<ModelCluster> clusters, Random random) {
    this.clusters = clusters;
    this.random = random;
  }

  /// A restore from any vault in any state returns the true state at the times that it reports.
  void checkTruth(ModelRestore.Request request, ModelRestore restore) throws IOException {
    var cluster =
        clusters.stream()
            .filter(one -> one.id().equals(restore.cluster()))
            .findFirst()
            .orElseThrow();
    var expected = new TreeMap<String, Integer>();
    for (int group = 0; group < cluster.groups.size(); group++) {
      Long reportedMillis = restore.untilMillis().get(group);
      if (reportedMillis == null) {
        assertTrue(
            restore.incomplete().contains(group),
            "group " + group + " is silently omitted: " + restore);
      } else {
        assertTrue(reportedMillis <= request.untilMillis(), restore.toString());
        expected.putAll(cluster.zonesAt(group, reportedMillis));
      }
    }
    assertEquals(expected, restore.zones(), restore.toString());
    if (request.cluster().isEmpty()) {
      for (var heir : cluster.heirs) {
        var traces =
            request.from().objects().keySet().stream()
                .filter(key -> key.startsWith(heir.partPrefix()))
                .toList();
        assertEquals(
            List.of(), traces, "the restore has selected " + cluster + " despite its heir");
      }
    }
  }

  /// A vault without a problem restores the newest state, and the moments that are advertised for
  /// it.
  void checkAdvertised(ModelVault vault, Advertisement advertised) throws IOException {
    var cluster = vault.cluster;
    for (var backups : cluster.backups.values()) {
      var recorded = backups.stream().filter(ModelBackup::isRecorded).toList();
      assertTrue(
          recorded.isEmpty() || advertised.isHeld(recorded.getLast(), vault),
          () -> vault + " has no problem, but lacks " + recorded.getLast().point());
      boolean continuesPeriod = false;
      for (var backup : backups) {
        if (advertised.isHeld(backup, vault)) {
          var period = advertised.period(backup);
          for (long millis :
              moments(
                  cluster,
                  backup,
                  period,
                  continuesPeriod ? List.of() : List.of(period.fromMillis()))) {
            checkMoment(vault, backup, millis, period.isMoment() ? Extent.BACKUP : Extent.COMPLETE);
          }
          continuesPeriod = !period.isMoment();
        } else {
          continuesPeriod = false;
        }
      }
    }
  }

  /// The last moment of a backup's period needs the backup and its whole journal. A change in the
  /// period is sometimes added.
  private Set<Long> moments(
      ModelCluster cluster, ModelBackup backup, Advertisement.Period period, List<Long> required) {
    var moments = new TreeSet<>(required);
    moments.add(period.untilMillis());
    if (!backup.point().isOfFiles() && random.nextInt(4) == 0) {
      var changes =
          cluster.changesBetween(group(backup), period.fromMillis(), period.untilMillis());
      if (!changes.isEmpty()) {
        moments.add(changes.get(random.nextInt(changes.size())));
      }
    }
    return moments;
  }

  private static int group(ModelBackup backup) {
    return Integer.parseInt(backup.point().owner());
  }

  private void checkMoment(ModelVault vault, ModelBackup backup, long millis, Extent extent)
      throws IOException {
    var cluster = vault.cluster;
    var objects = vault.store.objects();
    // The newest state is checked again after each change, even if the change was not saved.
    long stateMillis =
        backup.point().isOfFiles()
            ? millis
            : cluster.changesBetween(group(backup), 0, millis).getLast();
    if (!checked.add(
        new Checked(
            objects, backup.point(), millis == Long.MAX_VALUE ? -stateMillis : millis, extent))) {
      return;
    }
    // Damaged objects could hide another cluster, so the restore may then require --swarm.
    boolean isAlone = clusters.size() == 1 && vault.intactObjects().size() == objects.size();
    var request =
        new ModelRestore.Request(
            vault.store, cluster.identityFor(backup), isAlone ? "" : cluster.id(), millis);
    String subject = "%s at %d from %s".formatted(backup.point(), millis, vault);
    try {
      if (backup.point().isOfFiles()) {
        assertEquals(
            backup.stateMillis(), ModelRestore.runForFiles(request, cluster.disk.name()), subject);
        return;
      }
      var restore = ModelRestore.run(request, Optional.empty());
      checkTruth(request, restore);
      int group = group(backup);
      assertTrue(
          restore.untilMillis().getOrDefault(group, -1L) >= stateMillis,
          subject + " lacks changes: " + restore);
      assertFalse(
          extent == Extent.COMPLETE && restore.incomplete().contains(group),
          subject + " needs --incomplete: " + restore);
    } catch (IOException e) {
      throw new AssertionError("cannot restore " + subject + ", which has no problem", e);
    }
  }
}
