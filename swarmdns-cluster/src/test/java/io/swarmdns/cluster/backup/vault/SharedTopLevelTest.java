package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.backup.vault.ObjectName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the verifier and a restore agree on the truncated objects of another cluster, at a
/// top level that two clusters of earlier releases share.
class SharedTopLevelTest {
  private static final int TRUNCATED_BYTES = 100;

  @TempDir Path home;

  private ModelWorld world;
  private ModelWriter own;
  private ModelWriter other;
  private ModelVault vault;

  @BeforeEach
  void startClusters() throws IOException {
    world = new ModelWorld(home, new Random(1));
    world.addDirectory("shared");
    world.startFirstAtTopLevel(1);
    world.startStrangerAtTopLevel();
    own = world.running.getFirst();
    other = world.running.getLast();
    vault = own.cluster.externalVaults().getFirst();
    other.cluster.edit(0, "zone0.", 7);
    other.saveJournal(0);
  }

  @AfterEach
  void close() throws IOException {
    world.close();
  }

  private ObjectName lastOfOther(String prefix) throws IOException {
    return other.cluster.disk.place().open().list(prefix).getLast();
  }

  private void storeTruncated(ObjectName original, ObjectName name) throws IOException {
    var bytes = Objects.requireNonNull(other.cluster.originals.get(original));
    Files.createDirectories(
        Objects.requireNonNull(home.resolve("shared").resolve(name.text()).getParent()));
    vault.store.write(
        name.text(), bytes.substring(0, TRUNCATED_BYTES).toByteArray(), world.clock.instant());
  }

  private Optional<String> verify() {
    world.clock.advance(ModelVault.READ_INTERVAL.plus(Duration.ofHours(1)));
    assertTrue(vault.poll());
    return vault.problem();
  }

  private Set<Integer> incompleteGroups() throws IOException {
    var identity = Objects.requireNonNull(own.cluster.recipients.get(0));
    var request = new ModelRestore.Request(vault.store, identity, own.cluster.id(), Long.MAX_VALUE);
    return ModelRestore.run(request, Optional.empty()).incomplete();
  }

  @ParameterizedTest
  @ValueSource(strings = {ObjectName.POINTS, ObjectName.JOURNALS})
  void anObjectThatStopsARestoreIsAProblemUntilItIsDeleted(String prefix) throws IOException {
    var name = lastOfOther(prefix);
    storeTruncated(name, name);
    var before = new TreeMap<>(vault.store.objects());

    assertEquals(Set.of(0), incompleteGroups());
    String problem = verify().orElse("no problem");
    assertTrue(problem.contains(name + " is damaged, and may belong to another cluster"), problem);
    assertEquals(before, vault.store.objects());

    vault.store.remove(name.text());
    assertEquals(Optional.empty(), verify());
    assertEquals(Set.of(), incompleteGroups());
  }

  @Test
  void aRequestedBackupSupersedesATruncatedPointOfTheSameGroup() throws IOException {
    var point = lastOfOther(ObjectName.POINTS);
    storeTruncated(point, point);

    assertEquals(Optional.empty(), problemAfterRequestedBackup());
    assertEquals(Set.of(), incompleteGroups());
    assertTrue(vault.objects().containsKey(point));
  }

  @Test
  void aTruncatedPointOfAnUnknownGroupRemainsAProblemAfterARequestedBackup() throws IOException {
    var point = lastOfOther(ObjectName.POINTS);
    var stray = ObjectName.ofPoint(3, point.sequence());
    storeTruncated(point, stray);

    String problem = problemAfterRequestedBackup().orElse("no problem");
    assertTrue(problem.contains(stray + " is damaged"), problem);
    assertEquals(Set.of(3), incompleteGroups());
  }

  private Optional<String> problemAfterRequestedBackup() throws IOException {
    assertTrue(verify().isPresent());
    own.cluster.settings.requestBackup();
    own.backUpAll();
    return verify();
  }

  @Test
  void aTruncatedKeyAffectsNeitherTheStatusNorARestore() throws IOException {
    var key = lastOfOther("keys/");
    storeTruncated(key, key);

    assertEquals(Optional.empty(), verify());
    assertEquals(Set.of(), incompleteGroups());
  }
}
