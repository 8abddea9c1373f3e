package io.swarmdns.cluster.backup.vault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.placement.NodePlacement;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.Vault;
import io.swarmdns.cluster.backup.TestBackups;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the replication of backups across nodes and regions. The first two letters of a node's
/// name are its region.
class BackupReplicatorTest {
  private static final int WANTED = 3;

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final Map<String, NodePlacement> places = new TreeMap<>();
  private final List<NodePlacement> external = new ArrayList<>();

  @SuppressWarnings("NullAway.Init") // set by setUp
  private DirectoryVault leader;

  @SuppressWarnings("NullAway.Init")
  private List<ObjectName> objects;

  @BeforeEach
  void setUp() throws IOException {
    leader = vault("eu1");
    TestBackups.save(leader, TestBackups.SIGNER, 0, 1);
    objects = new ArrayList<>(leader.list(""));
    nodes("eu1", "eu2", "us1", "us2");
  }

  private void nodes(String... names) {
    for (String name : names) {
      place(name, Role.PRIMARY, true, false);
    }
  }

  private void place(String name, Role role, boolean available, boolean gone) {
    places.put(
        name, new NodePlacement(name, role, name.substring(0, 2), "", available, gone, true));
  }

  private DirectoryVault vault(String node) {
    return new DirectoryVault(directory.resolve(node));
  }

  private Optional<Vault> reachableVault(String node) {
    return Optional.ofNullable(places.get(node))
        .filter(NodePlacement::available)
        .map(_ -> vault(node));
  }

  private SavedGroup.Builder replicate(Collection<String> holders) {
    return replicate(holders, BackupReplicator.Scope.ENOUGH);
  }

  private SavedGroup.Builder replicate(Collection<String> holders, BackupReplicator.Scope reach) {
    var copies =
        new BackupReplicator(0, WANTED, reach, places.values(), external, this::reachableVault);
    var state = SavedGroup.newBuilder().setTimeMillis(7);
    copies.recordHolders(copies.replicate(leader, objects, holders), state);
    return state;
  }

  private void assertComplete(Collection<String> nodes) throws IOException {
    for (String node : nodes) {
      assertTrue(TestBackups.canBeRestored(vault(node), 0), node);
    }
  }

  @Test
  void aBackupIsOnThreeNodesInTwoRegions() throws IOException {
    var state = replicate(List.of("eu1"));
    assertEquals(Spread.FULL, state.getSpread());
    assertEquals(3, state.getNodesCount());
    assertEquals(2, state.getRegions());
    assertEquals(7, state.getDurableMillis());
    assertComplete(state.getNodesList());
  }

  @Test
  void theRootGroupBackupIsOnEveryNode() throws IOException {
    place("eu2", Role.PRIMARY, false, false);
    var state = replicate(List.of("eu1"), BackupReplicator.Scope.ALL);
    assertEquals(Spread.FULL, state.getSpread());
    assertEquals(List.of("eu1", "us1", "us2"), state.getNodesList().stream().sorted().toList());
    nodes("eu2");
    assertEquals(4, replicate(state.getNodesList(), BackupReplicator.Scope.ALL).getNodesCount());
  }

  @Test
  void externalVaultsAlwaysGetACopy() throws IOException {
    external.add(new NodePlacement("s3://", Role.BACKUP, "s3", "", true, false, true));
    // the bucket is unreachable
    assertEquals(Spread.DURABLE, replicate(List.of("eu1")).getSpread());
    places.put("s3://", external.getFirst());
    var state = replicate(List.of("eu1"));
    assertEquals(Spread.FULL, state.getSpread());
    assertEquals(4, state.getNodesCount());
    assertComplete(List.of("s3://"));
  }

  @Test
  void aSingleRegionIsReported() {
    places.clear();
    nodes("eu1", "eu2", "eu3");
    var state = replicate(List.of("eu1"));
    assertEquals(Spread.UNDER_SPREAD, state.getSpread());
    assertEquals(3, state.getNodesCount());
    assertEquals(0, state.getDurableMillis());
  }

  @Test
  void anUnavailableHolderCountsAndALostOneDoesNot() throws IOException {
    var before = replicate(List.of("eu1")).getNodesList();
    String american =
        before.stream().filter(node -> node.startsWith("us")).findFirst().orElseThrow();
    place(american, Role.PRIMARY, false, false);
    assertEquals(before.stream().sorted().toList(), replicate(before).getNodesList());
    place(american, Role.PRIMARY, false, true);
    var state = replicate(before);
    assertEquals(Spread.FULL, state.getSpread());
    assertTrue(!state.getNodesList().contains(american), state.toString());
    assertComplete(state.getNodesList());
  }

  /// All remaining copies are in Europe, so the only surviving node in another region receives an
  /// additional copy.
  @Test
  void afterTheLossOfARegionAnotherOneGetsACopy() throws IOException {
    nodes("eu3", "as1");
    var have = List.of("eu1", "eu2", "eu3");
    place("us1", Role.PRIMARY, false, true);
    place("us2", Role.PRIMARY, false, true);
    var state = replicate(have);
    assertEquals(Spread.FULL, state.getSpread());
    assertEquals(
        List.of("as1", "eu1", "eu2", "eu3"), state.getNodesList().stream().sorted().toList());
    assertComplete(state.getNodesList());
  }

  @Test
  void theBackupIsLocalWhileOtherRegionsAreUnreachable() {
    place("us1", Role.PRIMARY, false, true);
    place("us2", Role.PRIMARY, false, true);
    assertEquals(Spread.LOCAL, replicate(List.of("eu1")).getSpread());
  }

  @Test
  void aLostObjectIsCopiedAgain() throws IOException {
    var holders = replicate(List.of("eu1")).getNodesList();
    for (ObjectName name : objects) {
      Files.delete(vault(holders.getLast()).directory().resolve(name.text()));
      assertEquals(Spread.FULL, replicate(holders).getSpread());
      assertComplete(holders);
    }
  }

  @Test
  void witnessesGetNoCopies() {
    place("us1", Role.WITNESS, true, false);
    place("us2", Role.WITNESS, true, false);
    assertEquals(Spread.UNDER_SPREAD, replicate(List.of("eu1")).getSpread());
  }
}
