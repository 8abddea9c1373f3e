package io.swarmdns.cluster.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.authority.state.GroupState;
import io.swarmdns.authority.state.ProposedVersions;
import io.swarmdns.backup.archive.AmbiguousHistoryException;
import io.swarmdns.backup.archive.BackupVerifier;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.SavedClusters;
import io.swarmdns.backup.keys.IdentityFile;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.cluster.backup.TestBackups;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.cluster.backup.keys.BackupSigners;
import io.swarmdns.zone.name.NameHash;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.store.ZoneStore;
import io.swarmdns.zone.store.ZoneValidator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Verifies that the backups of each release can still be restored. The README beside the backups
/// describes how they were created.
@Tag("slow")
class ReleasedBackupTest {
  private static final String RELEASED = "/released/0.1.0";
  private static final String PASSPHRASE = "golden files";

  /// A restore time after the backup. Restored serials exceed all serials that the cluster could
  /// have published by this time.
  private static final long LATER_MILLIS = 1_800_000_000_000L;

  private Path released() throws URISyntaxException {
    return Path.of(Objects.requireNonNull(getClass().getResource(RELEASED)).toURI());
  }

  @Test
  void aReleasedBackupIsRestored() throws Exception {
    var identity =
        IdentityFile.read(
            Files.readString(released().resolve("golden.key")), PASSPHRASE.toCharArray());
    var refused = new ArrayList<String>();
    var snapshot = new ByteArrayOutputStream();
    try (var backup =
        ClusterRestore.open(
            new DirectoryVault(released().resolve("backup")),
            identity,
            Long.MAX_VALUE,
            LATER_MILLIS,
            refused)) {
      backup.writeTo(snapshot);
      assertEquals(List.of(ZoneId.ofOrigin("signed.test.")), backup.signedZones());
    }
    assertEquals(List.of(), refused);
    var store = new ZoneStore(new NameHash(117), ZoneValidator.NONE);
    var state = new GroupState(store, new ProposedVersions(store));
    state.restore(new ByteArrayInputStream(snapshot.toByteArray()), 1, 1);
    var records = new TreeMap<String, Integer>();
    for (var zone : store.current().zones()) {
      records.put(zone.id().toString(), zone.current().recordCount());
    }
    // The last record of second.test was added after the restore point, so it comes from the
    // journal.
    assertEquals(Map.of("plain.test.", 8, "second.test.", 6, "signed.test.", 20), records);
    assertTrue(state.history(ZoneId.ofOrigin("plain.test.")).orElseThrow().size() >= 5);
    state.clear();
    store.epochs().collect();
  }

  @ParameterizedTest
  @ValueSource(strings = {"56f926ae", "14d852be"})
  void theJournalsOfLaterReleasesAreRestored(String release) throws Exception {
    assertRestored(released().resolveSibling(release).resolve("backup"), List.of());
  }

  @Test
  void aForkedVaultOfTheThirdReleaseIsAmbiguous() throws Exception {
    var vault = released().resolveSibling("14d852be").resolve("forked");
    assertThrows(AmbiguousHistoryException.class, () -> assertRestored(vault, List.of()));
    assertRestored(vault, List.of("0-later", "1-later"));
  }

  @Test
  void aLinkedForkIsResolvedWithoutTheOperator() throws Exception {
    assertRestored(released().resolveSibling("0.2.0").resolve("forked"), List.of());
  }

  /// The rows give the vault, the key file, the start of the cluster ID if the key trusts several
  /// clusters, and a zone with the last byte of the address of its name `www`, or -1 if it has
  /// none.
  @ParameterizedTest
  @CsvSource({
    "0.1.0/backup, golden.key, '', second.test., -1",
    "56f926ae/backup, golden.key, '', g1.test., 1",
    "14d852be/backup, golden.key, '', g1.test., 1",
    "0.2.0/forked, golden.key, '', g1.test., 1",
    "0.3.0/shared, golden.key, '', first.test., 2",
    "0.3.0/shared, second.key, f843aaec, second.test., 3",
    "0.3.0/shared, second.key, a6bed6ca, second.test., 4"
  })
  void aRestoredClusterContinuesInTheReleasedVault(
      String vault, String key, String id, String zone, int address, @TempDir Path copy)
      throws Exception {
    var original = released().resolveSibling(vault);
    try (var files = Files.walk(original)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, copy.resolve(original.relativize(file)));
      }
    }
    var identity =
        IdentityFile.read(Files.readString(original.resolveSibling(key)), PASSPHRASE.toCharArray());
    List<VaultPlace> places = List.of(new VaultPlace.Directory(copy));
    var signer = TestBackups.SIGNER;
    String heirId = HexFormat.of().formatHex(signer.keys().getSwarm().toByteArray());
    var former = SavedClusters.in(places, identity).select(id);
    Map<String, Integer> expected;
    try (var heir = new JournalledGroup(0)) {
      heir.startSpan(); // The restored snapshot replaces this first entry.
      var snapshot = new ByteArrayOutputStream();
      try (var backup = open(former)) {
        assertEquals(List.of(), backup.missing());
        backup.addSuccessor(signer.keys());
        backup.writeTo(snapshot);
      }
      heir.state().restore(new ByteArrayInputStream(snapshot.toByteArray()), 1, 1);
      assertEquals(address, heir.zones().get(zone));

      var part = new DirectoryVault(copy).part(heirId);
      var successions = heir.state().settings().backups().backupSuccessions();
      var epoch =
          Epoch.begin(part, signer, List.of(identity.recipient()), successions, new SecureRandom());
      heir.nowMillis = LATER_MILLIS;
      heir.savePoint(part, epoch, signer);
      heir.edit(99, zone);
      heir.saveJournal(part, epoch, signer, 1, heir.last());
      expected = heir.zones();
    }
    var found = SavedClusters.in(places, identity);
    assertThrows(IOException.class, () -> found.select(""));
    try (var backup = open(found.select(heirId))) {
      assertEquals(99, expected.get(zone));
      assertEquals(expected, RestoreProbe.restore(backup));
    }
    var report = BackupVerifier.verify(found, _ -> {});
    assertTrue(report.isGood(), report.toString());
  }

  @Test
  void aKeyOfAnotherClusterOpensReleasedBackupsWithTheSigner() throws Exception {
    var release = released().resolveSibling("0.3.0");
    var golden =
        IdentityFile.read(
            Files.readString(release.resolve("golden.key")), PASSPHRASE.toCharArray());
    var foreign = golden.believing(TestBackups.SIGNER.keys());
    List<VaultPlace> places = List.of(new VaultPlace.Directory(release.resolve("shared")));
    assertThrows(IOException.class, () -> SavedClusters.in(places, foreign).select(""));
    var fingerprint = List.of(BackupSigners.text(golden.signer().getEd25519()));
    try (var backup =
        open(SavedClusters.in(places, foreign.alsoTrusting(fingerprint)).select(""))) {
      assertEquals(Map.of("first.test.", 2), RestoreProbe.restore(backup));
    }
  }

  private static ClusterRestore open(SavedClusters.Cluster cluster) throws IOException {
    return ClusterRestore.open(
        cluster.vault(), cluster.identity(), Long.MAX_VALUE, LATER_MILLIS, new ArrayList<>());
  }

  private static void assertRestored(Path vault, List<String> branches) throws IOException {
    var identity =
        IdentityFile.read(
            Files.readString(vault.resolveSibling("golden.key")), PASSPHRASE.toCharArray());
    try (var backup =
        ClusterRestore.open(
            new DirectoryVault(vault),
            identity,
            branches,
            Long.MAX_VALUE,
            LATER_MILLIS,
            new ArrayList<>())) {
      assertEquals(Map.of("g0.test.", 1, "g1.test.", 1), RestoreProbe.restore(backup));
    }
  }
}
