package io.swarmdns.cluster.backup.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.swarmdns.authority.settings.FeatureLevel;
import io.swarmdns.backup.archive.ArchiveWriter;
import io.swarmdns.backup.archive.BackupVerifier;
import io.swarmdns.backup.archive.Epoch;
import io.swarmdns.backup.archive.FilePoints;
import io.swarmdns.backup.archive.Heirs;
import io.swarmdns.backup.archive.SavedClusters;
import io.swarmdns.backup.keys.BackupIdentity;
import io.swarmdns.backup.keys.PointSigner;
import io.swarmdns.backup.keys.Recipient;
import io.swarmdns.backup.vault.DirectoryVault;
import io.swarmdns.backup.vault.ObjectName;
import io.swarmdns.backup.vault.VaultPlace;
import io.swarmdns.cluster.backup.TestBackups;
import io.swarmdns.cluster.backup.journal.JournalledGroup;
import io.swarmdns.proto.SavedGroup;
import io.swarmdns.proto.Succession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests which cluster a restore selects and `backup verify` accepts, in vaults with several
/// clusters, damaged objects and changed recipients.
class ClusterSelectionTest {
  private static final String ZONE = "example.test.";

  /// The offset of a byte of the cluster ID in every signed object.
  private static final int ID_OFFSET = 12;

  @TempDir
  @SuppressWarnings("NullAway.Init") // set by JUnit
  Path directory;

  private final SecureRandom random = new SecureRandom();
  private final List<JournalledGroup> groups = new ArrayList<>();
  private final BackupIdentity alice = BackupIdentity.create(signer(1).keys(), random);
  private final BackupIdentity bob = BackupIdentity.create(signer(1).keys(), random);

  enum Layout {
    PARTS,
    FORMER_AT_TOP,
    BOTH_AT_TOP
  }

  private static PointSigner signer(int number) {
    byte[] id = new byte[16];
    Arrays.fill(id, (byte) (number * 17));
    return new PointSigner(ByteString.copyFrom(id), new byte[] {(byte) number});
  }

  private static String hex(ByteString bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }

  /// A cluster with one zone, in which the address of `www` identifies the state.
  private final class Cluster {
    final PointSigner signer;
    final String id;
    final JournalledGroup group = new JournalledGroup(0);
    final List<Succession> successions = new ArrayList<>();
    DirectoryVault vault;
    Optional<Epoch> epoch = Optional.empty();

    Cluster(int number) throws IOException {
      signer = signer(number);
      id = hex(signer.keys().getSwarm());
      vault = new DirectoryVault(directory).part(id);
      groups.add(group);
      group.format = FeatureLevel.CURRENT;
      group.nowMillis = number * 1_000_000L;
      group.elect(number);
      group.create(ZONE, 1);
    }

    Cluster atTop() {
      vault = new DirectoryVault(directory);
      return this;
    }

    Cluster restoredFrom(Cluster former) throws IOException {
      successions.addAll(former.successions);
      successions.add(Heirs.prove(former.vault, former.epoch.orElseThrow(), signer.keys()));
      return this;
    }

    Cluster encryptFor(BackupIdentity... identities) throws IOException {
      List<Recipient> recipients =
          Arrays.stream(identities).map(BackupIdentity::recipient).toList();
      epoch = Optional.of(Epoch.begin(vault, signer, recipients, successions, random));
      return this;
    }

    Cluster backUp() throws IOException {
      group.nowMillis += 10_000;
      group.sequence = group.nowMillis / 1000 - 1;
      group.savePoint(vault, epoch.orElseThrow(), signer);
      return this;
    }

    Cluster change(int address) throws IOException {
      group.nowMillis += 10_000;
      group.edit(address, ZONE);
      return journal();
    }

    Cluster journal() throws IOException {
      group.saveJournal(vault, epoch.orElseThrow(), signer, group.last() - 1, group.last());
      return this;
    }

    ObjectName backUpFiles(long sequence) throws IOException {
      var key = FilePoints.begin(signer.keys().getSwarm(), random);
      try (var archive = new ArchiveWriter(vault, key, random)) {
        var point =
            FilePoints.describe("n1", sequence, key, List.of(alice.recipient()), archive.finish());
        var name = ObjectName.ofFiles("n1", sequence);
        vault.put(name, FilePoints.sign(signer, "n1", point).toByteArray());
        return name;
      }
    }

    Path file(ObjectName name) {
      return vault.directory().resolve(name.text());
    }

    Path key() {
      return file(ObjectName.ofKey(epoch.orElseThrow().id()));
    }

    Path point() {
      return file(ObjectName.ofPoint(0, group.sequence));
    }

    Path segment() throws IOException {
      long span = group.positionAt(group.last()).getSpan();
      return file(
          vault.list(ObjectName.journal(0)).stream()
              .filter(name -> name.position().getSpan() == span)
              .toList()
              .getLast());
    }
  }

  enum Damage {
    EMPTIED,
    TRUNCATED,
    FLIPPED_ID,
    FLIPPED_SIGNATURE,
    UNREADABLE;

    void apply(Path file) throws IOException {
      byte[] bytes = Files.readAllBytes(file);
      switch (this) {
        case EMPTIED -> Files.write(file, new byte[0]);
        case TRUNCATED -> Files.write(file, Arrays.copyOf(bytes, 1000));
        case FLIPPED_ID -> Files.write(file, flip(bytes, ID_OFFSET, 0));
        case FLIPPED_SIGNATURE -> Files.write(file, flip(bytes, bytes.length - 100, 0));
        case UNREADABLE -> {
          // Unlike missing permissions, a directory makes the read fail for root too.
          Files.delete(file);
          Files.createDirectory(file);
        }
      }
    }
  }

  private static byte[] flip(byte[] bytes, int index, int bit) {
    byte[] flipped = bytes.clone();
    flipped[index] ^= (byte) (1 << bit);
    return flipped;
  }

  @AfterEach
  void closeGroups() {
    groups.forEach(JournalledGroup::close);
  }

  private SavedClusters find(BackupIdentity identity) throws IOException {
    return SavedClusters.in(List.of(new VaultPlace.Directory(directory)), identity);
  }

  private ClusterRestore open(BackupIdentity identity, String id) throws IOException {
    var saved = find(identity).select(id);
    return ClusterRestore.open(
        saved.vault(), saved.identity(), Long.MAX_VALUE, 0, new ArrayList<>());
  }

  /// Restores without `--incomplete`, and returns the last byte of the address of `www`.
  private int restore(BackupIdentity identity, String id) throws IOException {
    try (var backup = open(identity, id)) {
      return Objects.requireNonNull(RestoreProbe.restore(backup).get(ZONE));
    }
  }

  private void assertStops(BackupIdentity identity, String id, String cause) {
    var failure = assertThrows(IOException.class, () -> restore(identity, id));
    assertTrue(failure.toString().contains(cause), failure.toString());
  }

  private BackupVerifier.Report verify(BackupIdentity identity) throws IOException {
    return BackupVerifier.verify(find(identity), _ -> {});
  }

  private List<Cluster> formerAndHeir(Layout layout) throws IOException {
    var former = layout == Layout.PARTS ? new Cluster(1) : new Cluster(1).atTop();
    former.encryptFor(alice).backUp().change(1);
    var heir = layout == Layout.BOTH_AT_TOP ? new Cluster(2).atTop() : new Cluster(2);
    heir.restoredFrom(former).encryptFor(alice).backUp().change(2);
    former.group.nowMillis = 3_000_000;
    former.backUp();
    return List.of(former, heir);
  }

  @ParameterizedTest
  @EnumSource
  void damageToAnHeirNeverSelectsTheFormerCluster(Layout layout) throws IOException {
    var clusters = formerAndHeir(layout);
    var former = clusters.getFirst();
    var heir = clusters.getLast();
    assertEquals(2, restore(alice, heir.id));
    assertEquals(List.of(), verify(alice).problems());
    for (var file : List.of(heir.key(), heir.point(), heir.segment())) {
      byte[] original = Files.readAllBytes(file);
      for (var damage : Damage.values()) {
        damage.apply(file);
        assertStops(alice, "", "--swarm");
        assertThrows(IOException.class, () -> restore(alice, heir.id), file + " " + damage);
        assertFalse(verify(alice).isGood(), file + " " + damage);
        Files.delete(file);
        Files.write(file, original);
      }
    }
    for (var file : List.of(heir.key(), heir.point())) {
      byte[] original = Files.readAllBytes(file);
      Files.delete(file);
      assertStops(alice, "", "--swarm");
      assertFalse(verify(alice).isGood(), file.toString());
      assertEquals(1, restore(alice, former.id));
      Files.write(file, original);
    }
  }

  /// The first bytes of each field are its tag and length, which decide how the rest is parsed.
  @Test
  void noFlippedBitInTheSuccessionHidesAnHeir() throws IOException {
    var heir = formerAndHeir(Layout.PARTS).getLast();
    byte[] original = Files.readAllBytes(heir.key());
    String succession = hex(heir.successions.getFirst().toByteString());
    int start = HexFormat.of().formatHex(original).indexOf(succession) / 2 - 3;
    for (int index = start; index < start + 13; index++) {
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        Files.write(heir.key(), flip(original, index, bit));
        assertStops(alice, "", "--swarm");
      }
    }
  }

  @Test
  void anHeirWhoseKeyAndPointAreBothDamagedIsSuspectedAtASharedTopLevel() throws IOException {
    var heir = formerAndHeir(Layout.BOTH_AT_TOP).getLast();
    Damage.EMPTIED.apply(heir.key());
    Damage.EMPTIED.apply(heir.point());
    assertStops(alice, "", "whose cluster is unknown");
  }

  @Test
  void anyKeyOfAnHeirProvesItsSuccession() throws IOException {
    var heir = formerAndHeir(Layout.PARTS).getLast();
    heir.encryptFor(alice).backUp();
    Files.delete(heir.key());
    assertEquals(heir.id, find(alice).select(heir.id).id());
  }

  @Test
  void clustersAreDatedByTheirLastChange() throws IOException {
    var production = new Cluster(1).encryptFor(alice).backUp();
    var rehearsal = new Cluster(2).restoredFrom(production).encryptFor(alice).backUp();
    production.group.nowMillis = 5_000_000;
    production.change(1);
    assertStops(
        alice,
        "",
        "%s  last saved %s\n  %s  last saved %s"
            .formatted(
                rehearsal.id,
                Instant.ofEpochSecond(2000),
                production.id,
                Instant.ofEpochSecond(5010)));
  }

  @Test
  void unrelatedClustersAreIgnoredEvenBetweenTheOwnObjects() throws IOException {
    var stranger = new Cluster(3).atTop().encryptFor(bob);
    stranger.group.nowMillis = 1000;
    stranger.backUp().change(3);
    var own = new Cluster(1).atTop().encryptFor(alice).backUp().change(1);
    stranger.group.nowMillis = 3_000_000;
    stranger.backUp().change(4);
    new Cluster(4).restoredFrom(stranger).encryptFor(bob).backUp();
    assertEquals(1, restore(alice, ""));
    // The same cluster continues in a part of its own.
    own.vault = own.vault.part(own.id);
    own.encryptFor(alice).change(2);
    assertEquals(2, restore(alice, ""));
    assertEquals(new BackupVerifier.Report(true, List.of(), List.of()), verify(alice));
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedNewestPointIsBridgedByTheJournalOrStopsTheRestore(Damage damage) throws IOException {
    var own = new Cluster(1).encryptFor(alice).backUp().change(1).change(2);
    var segment = own.segment();
    own.backUp();
    damage.apply(own.point());
    assertStops(alice, "", "missing");
    assertFalse(verify(alice).isGood());
    // The settings record the point's position, which the journal reaches.
    own.group.recordBackup(
        0,
        SavedGroup.newBuilder()
            .setSequence(own.group.sequence)
            .setPosition(own.group.positionAt(own.group.last())));
    own.journal();
    assertEquals(2, restore(alice, ""));
    Files.delete(segment);
    assertStops(alice, "", "missing");
  }

  @Test
  void aDamagedGroupThatTheSettingsDoNotListYetIsMissing() throws IOException {
    var own = new Cluster(1).encryptFor(alice).backUp().change(1);
    var point = TestBackups.save(own.vault, own.signer, 1, 2000);
    Damage.TRUNCATED.apply(own.file(point));
    assertStops(alice, "", "group 1: all");
  }

  @Test
  void aChangeAfterTheDamagedPointShowsThatTheJournalIsComplete() throws IOException {
    var own = new Cluster(1).encryptFor(alice).backUp().change(1).backUp().change(2);
    Damage.TRUNCATED.apply(own.point());
    assertEquals(2, restore(alice, ""));
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedBackupOfFilesIsReported(Damage damage) throws IOException {
    var own = new Cluster(1).atTop().encryptFor(alice).backUp();
    own.backUpFiles(100);
    var newest = own.backUpFiles(200);
    new Cluster(3).atTop().encryptFor(bob).backUp().backUpFiles(300);
    var vault = find(alice).select("").vault();
    var refused = new ArrayList<String>();
    var intact = FilePoints.newest(vault, "n1", Long.MAX_VALUE, alice.signer(), refused);
    assertEquals(200, intact.orElseThrow().getSequence());
    assertEquals(List.of(), refused);
    assertTrue(verify(alice).isGood());
    damage.apply(own.file(newest));
    var older = FilePoints.newest(vault, "n1", Long.MAX_VALUE, alice.signer(), refused);
    assertEquals(100, older.orElseThrow().getSequence());
    assertEquals(1, refused.size());
    assertFalse(verify(alice).isGood());
  }

  @Test
  void aKeyOfAnotherClusterNeedsTheSignerAndThenRestoresTheHeirsToo() throws IOException {
    var production = new Cluster(2).encryptFor(alice).backUp().change(2);
    assertStops(alice, "", "--signer FINGERPRINT");
    assertStops(alice.alsoTrusting(List.of(hex(signer(3).keys().getEd25519()))), "", "--signer");
    assertThrows(
        IOException.class,
        () -> Heirs.trusting(production.signer.keys().getSwarm(), production.vault, alice));
    var trusting = alice.alsoTrusting(List.of(hex(production.signer.keys().getEd25519())));
    assertEquals(2, restore(trusting, ""));
    assertTrue(verify(trusting).isGood());

    var heir = new Cluster(3).restoredFrom(production).encryptFor(alice).backUp().change(3);
    assertEquals(3, restore(trusting, heir.id));
    // The heir's own vault has no object of the cluster whose fingerprint was given.
    var ofHeir = Heirs.trusting(heir.signer.keys().getSwarm(), heir.vault, trusting);
    assertEquals(heir.signer.keys().getMlDsa65(), ofHeir.signer().getMlDsa65());
    assertStops(alice, heir.id, "--signer FINGERPRINT");
  }

  @Test
  void anIntactVaultIsVerifiedAfterAChangeOfRecipients() throws IOException {
    var own = new Cluster(1).encryptFor(alice).backUp().change(1);
    var oldObject = own.vault.list("objects/").getFirst();
    own.backUpFiles(100);
    assertFalse(verify(bob).isGood(), "the key decrypts nothing");
    own.encryptFor(bob).change(2);
    assertTrue(verify(alice).isGood());
    assertStops(bob, "", "other recipients");
    own.backUp().change(3);
    for (var identity : List.of(alice, bob)) {
      var results = new ArrayList<BackupVerifier.Result>();
      assertTrue(BackupVerifier.verify(find(identity), results::add).isGood());
      assertEquals(1, results.stream().filter(result -> result.content().isEmpty()).count());
      assertEquals(own.group.nowMillis, results.getLast().editsMillis());
    }
    assertEquals(3, restore(bob, ""));
    try (var backup = open(alice, "")) {
      assertFalse(backup.missing().isEmpty());
      assertTrue(backup.needsOtherKey());
    }
    Files.write(own.file(oldObject), new byte[0]);
    assertFalse(verify(bob).isGood());
  }

  @Test
  void aRecipientWhoCannotVerifyASuccessionMustSelectTheFormerCluster() throws IOException {
    var former = new Cluster(1).encryptFor(alice).backUp().change(1).encryptFor(bob).backUp();
    new Cluster(2).restoredFrom(former).encryptFor(bob).backUp();
    assertStops(alice, "", "cannot verify the claim");
    assertEquals(1, restore(bob, former.id));
    assertTrue(verify(alice).isGood());
  }
}
