package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.backup.vault.ObjectName;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Checks the effects of the maintenance on the stored objects.
final class MaintenanceInvariants {
  private final List<ModelCluster> clusters;
  private final ModelClock clock;

  MaintenanceInvariants(List<ModelCluster> clusters, ModelClock clock) {
    this.clusters = clusters;
    this.clock = clock;
  }

  /// A run stores only original objects of its own cluster, and deletes nothing needed or foreign.
  ///
  /// @param before the objects in the store before the run
  void checkChanges(ModelVault vault, Map<String, ByteString> before) throws IOException {
    var after = vault.store.objects();
    if (after.equals(before)) {
      return;
    }
    String prefix = vault.prefix();
    for (var object : after.entrySet()) {
      if (!object.getValue().equals(before.get(object.getKey()))) {
        var name = ModelStore.objectName(object.getKey()).orElseThrow();
        assertEquals(prefix + name, object.getKey());
        assertTrue(
            object.getValue().equals(vault.cluster.originals.get(name)),
            vault + " has stored a wrong " + name);
      }
    }
    var needed = needed(vault.cluster, name -> before.containsKey(prefix + name));
    for (String key : before.keySet()) {
      if (!after.containsKey(key)) {
        var name = ModelStore.objectName(key).orElseThrow();
        assertEquals(prefix + name, key, vault + " has deleted an object of another part");
        assertTrue(
            vault.cluster.originals.containsKey(name) || !isRecognizablyShared(vault, before),
            vault + " has deleted the foreign object " + name);
        assertFalse(needed.contains(name), vault + " has deleted the needed object " + name);
      }
    }
  }

  /// Packs do not name their cluster, so only an intact signed object reveals another writer.
  private boolean isRecognizablyShared(ModelVault vault, Map<String, ByteString> objects)
      throws IOException {
    String prefix = vault.prefix();
    for (var other : clusters) {
      for (var original : other.originals.entrySet()) {
        if (!other.equals(vault.cluster)
            && original.getKey().hash().isEmpty()
            && original.getValue().equals(objects.get(prefix + original.getKey()))) {
          return true;
        }
      }
    }
    return false;
  }

  /// Returns the objects of the backups of the keep-all period, and of the daily backups. Without
  /// its restore point, a vault cannot know that it needs the other objects of a backup.
  private static Set<ObjectName> needed(ModelCluster cluster, Predicate<ObjectName> isStored) {
    var needed = new HashSet<ObjectName>();
    for (var backup : cluster.allBackups()) {
      if (!isStored.test(backup.point())) {
        continue;
      }
      boolean isLastOfDay =
          cluster.successor(backup).filter(next -> day(next) != day(backup)).isPresent();
      if (cluster.wasCurrentWithin(backup, cluster.keeping.all())) {
        needed.addAll(backup.objects());
        for (var segment : backup.journal().entrySet()) {
          if (isStored.test(segment.getKey())) {
            needed.addAll(List.of(segment.getKey(), segment.getValue()));
          }
        }
      } else if (isLastOfDay && cluster.wasCurrentWithin(backup, cluster.keeping.daily())) {
        needed.addAll(backup.objects());
      }
    }
    return needed;
  }

  private static long day(ModelBackup backup) {
    return backup.createdMillis() / Duration.ofDays(1).toMillis();
  }

  /// A run without errors deletes the restore points that a complete backup has long replaced,
  /// whatever else is damaged.
  void checkExpired(ModelVault vault) throws IOException {
    var intact = vault.intactObjects();
    // At a shared top level, a damaged restore point could belong to another cluster.
    var stored = vault.objects().keySet();
    var deletable = vault.cluster.originals.keySet().containsAll(stored) ? stored : intact;
    long limitMillis = clock.millis() - vault.cluster.keeping.longest().toMillis();
    for (var backups : vault.cluster.backups.values()) {
      boolean isReplaced = false;
      for (var backup : backups.reversed()) {
        assertFalse(
            isReplaced && deletable.contains(backup.point()),
            vault + " keeps the expired " + backup.point());
        isReplaced |= backup.createdMillis() < limitMillis && intact.containsAll(backup.objects());
      }
    }
  }

  /// After a full read without errors, a vault offers every moment of the keep-all period of which
  /// some vault had intact objects.
  ///
  /// @param intact the objects of which an intact copy existed before the run
  void checkKeepAll(ModelVault vault, Advertisement advertised, Set<ObjectName> intact) {
    var cluster = vault.cluster;
    for (var backup : cluster.allBackups()) {
      if (backup.isRecorded()
          && backup.isIn(intact)
          && cluster.wasCurrentWithin(backup, cluster.keeping.all())) {
        assertTrue(
            advertised.isHeld(backup, vault),
            () -> vault + " does not offer " + backup.point() + ": " + vault.problem());
        var next = cluster.successor(backup).filter(one -> one.isRecorded() && one.isIn(intact));
        if (next.isPresent() && !backup.point().isOfFiles()) {
          assertTrue(
              advertised.period(backup).untilMillis() >= next.get().stateMillis() - 1,
              vault + " does not offer the journal of " + backup.point());
        }
      }
    }
  }

  /// Returns whether an intact copy exists of everything that a vault has or must have.
  boolean isRepairable(ModelVault vault) throws IOException {
    var cluster = vault.cluster;
    var intact = cluster.intactObjects();
    var stored = new HashSet<ObjectName>();
    for (var each : cluster.vaults) {
      stored.addAll(each.objects().keySet());
    }
    for (var backup : cluster.allBackups()) {
      boolean isNewest = cluster.successor(backup).filter(ModelBackup::isRecorded).isEmpty();
      if ((isNewest || stored.contains(backup.point())) && !backup.isIn(intact)) {
        return false;
      }
    }
    for (var object : vault.objects().entrySet()) {
      boolean isDamaged =
          clusters.stream()
              .noneMatch(owner -> object.getValue().equals(owner.originals.get(object.getKey())));
      if (isDamaged && (vault.store.refusesOverwrites() || !intact.contains(object.getKey()))) {
        return false;
      }
    }
    return true;
  }
}
